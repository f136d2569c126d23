// A small cluster that runs, with a handler before it and a client that takes down what it hears.
#pragma once

#include "app/server/handler/api_handler.h"
#include "base/json.h"
#include "cluster/defaults.h"

#include <map>
#include <string>

namespace maqueta::tests {

class HandlerStage : public app::ServedCluster, public app::ResponseWriter {
public:
    void tell(const base::Sentence& notice) override { notices.push_back(notice.text()); }
    std::string relayMark() const override { return mark; }
    std::vector<std::string> notices;
    std::string mark;

    HandlerStage() : HandlerStage(1) {}
    explicit HandlerStage(int controlPlanes, api::Version version = {})
        : history_(cluster::makeTopology(controlPlanes, 2), *cluster::configured({}, version), 7)
        , handler_(*this, *this) {
        run(sim::seconds(30));
    }

    base::Status permits(const cluster::Intervention&) const override { return permission; }
    base::Status permission;

    // --- the client

    std::string accountToken; // The administrator asks while it is empty.
    std::string accountKey = "key";
    std::optional<app::CertificateHolder> holder;
    std::shared_ptr<const app::Credentials> credentials;

    // Sends a request and runs the cluster until it is answered.
    app::HttpResponse ask(const std::string& method, const std::string& target,
                          const base::Json& body = {}, app::Headers headers = {}) {
        return responseTo(send(method, target, body, std::move(headers)));
    }
    app::HttpResponse responseTo(app::RequestNumber number) {
        for (int i = 0; i < 400 && !heard_.contains(number); ++i) run(sim::milliseconds(20));
        return heard_[number];
    }
    app::RequestNumber send(const std::string& method, const std::string& target,
                            const base::Json& body = {}, app::Headers headers = {}) {
        return sendBytes(method, target, body.is_null() ? "" : body.dump(), std::move(headers));
    }
    app::RequestNumber sendBytes(const std::string& method, const std::string& target,
                                 std::string body, app::Headers headers = {}) {
        headers.emplace_back("User-Agent", "kubectl/v1.32.4 (linux/amd64)");
        headers.emplace_back("Content-Type", "application/json");
        handler_.ask(++last_, {method, target, std::move(headers), std::move(body), false,
                               accountToken, accountKey, holder, credentials});
        return last_;
    }
    base::Json json(const std::string& target, app::Headers headers = {}) {
        return base::Json::parse(ask("GET", target, {}, std::move(headers)).body);
    }
    bool answered(app::RequestNumber number) const { return heard_.contains(number); }
    const std::string& said(app::RequestNumber number) { return heard_[number].body; }
    bool ended(app::RequestNumber number) const { return ended_.contains(number); }

    // --- the cluster

    void run(sim::Duration time) {
        history_.advance(history_.now() + time);
        handler_.movedOn();
    }
    void undo() {
        history_.undo();
        handler_.jumped();
    }
    app::ApiHandler& handler() { return handler_; }
    const history::History& history() const override { return history_; }
    base::Status act(cluster::Intervention what) override { return history_.act(std::move(what)); }
    std::int64_t clientsNow() const override { return now; }
    std::int64_t now = 1'900'000'000; // some day in 2030

    void respond(app::RequestNumber number, app::HttpResponse response) override {
        heard_[number] = std::move(response);
    }
    void piece(app::RequestNumber number, std::string bytes) override {
        heard_[number].body += bytes;
    }
    void end(app::RequestNumber number) override { ended_[number] = true; }

private:
    history::History history_;
    app::ApiHandler handler_;
    app::RequestNumber last_ = 0;
    std::map<app::RequestNumber, app::HttpResponse> heard_;
    std::map<app::RequestNumber, bool> ended_;
};

} // namespace maqueta::tests
