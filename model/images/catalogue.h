// The catalogue holds what the model knows of well-known images: what they run, their files, and
// which versions exist. It is data, and the same for every world.
#pragma once

#include "shell/net/http.h"
#include "shell/process/environment.h"
#include "shell/process/program.h"

#include <optional>

namespace maqueta::images {

// The fields are those of an image's configuration in OCI.
struct ImageConfig {
    const shell::RootImage* root = nullptr;
    bool known = false; // Otherwise it has every applet, and the model assumes what it runs.
    shell::Words entrypoint = {};
    shell::Words cmd = {};
    shell::Environment environment = {};
    std::string workingDir = "/";
    std::string user = {}; // a name or "UID[:GID]"; empty = root
    shell::Signal stopSignal = shell::Signal::Term;
    std::uint16_t port = 0; // where its default command listens
};

// Takes a reference as a pod has it: "nginx", "docker.io/library/nginx:1.27-alpine".
ImageConfig configOf(std::string_view reference);
// The configuration of an image that is not in the catalogue.
ImageConfig unknownImage();
// The system of every machine.
ImageConfig machineImage();
bool isKnown(std::string_view reference);

// Tells whether the image's own command is a server with these arguments. The model may have to
// assume what it does, but knows that it does not end by itself.
bool staysUp(std::string_view reference, const shell::Words& args);

// Returns the variables of which the image needs one for its first start.
std::vector<std::string_view> passwordsOf(std::string_view reference);

// Returns why this image cannot exist in any registry, in one sentence for an event.
// It is empty for an image that exists or may exist.
std::string whyNotPublished(std::string_view reference);

// Returns the repository of a reference that would lie in Docker's official library, if the library
// lacks it: "web" for "web:1.0". It is empty for any other reference.
std::string unofficialNameIn(std::string_view reference);

// Returns a reference that exists, and that is probably meant by one that does not. It may be
// empty.
std::string referenceMeantBy(std::string_view reference);

// A program that the model assumes answers every request with this page.
shell::http::Response standInPage(std::string_view pod, std::string_view image);

} // namespace maqueta::images
