// BrowserPages makes what a person's browser gets: a pod's answer, made harmless, or a page that
// says why there is none.
//
// A document may come from anybody, and no Content-Security-Policy stops a script from sending the
// browser to another local port. So pages run no scripts, load nothing from elsewhere, and redirect
// only within their port. Cookies pass in neither direction, because a browser shares them among
// all ports of 127.0.0.1. Nothing is cached.
#pragma once

#include "app/server/transport/http.h"
#include "base/sentence.h"
#include "shell/net/http.h"

#include <functional>
#include <optional>

namespace maqueta::app {

// Returns a sentence's pattern in the person's language.
using Wording = std::function<std::string(const char*)>;

// What happened to the followed request.
struct RequestStory {
    std::string pod = {}, node = {}; // The pod that the Service chose.
    base::Sentence trouble = {};
};

class BrowserPages {
public:
    // `name` is that of the Service, or the host of the Ingress.
    BrowserPages(std::string name, Wording wording)
        : name_(std::move(name)), wording_(std::move(wording)) {}

    // With `signs`, an HTML page gets a footer that names the pod.
    HttpResponse answer(std::string_view bytes, const RequestStory& story, bool signs) const;
    HttpResponse failure(int status, const base::Sentence& why,
                         const RequestStory& story = {}) const;

private:
    std::string html(const base::Sentence& sentence) const;
    std::string strip(const RequestStory& story) const;
    std::optional<std::string> ownPathOf(std::string_view location) const;

    std::string name_;
    Wording wording_;
};

} // namespace maqueta::app
