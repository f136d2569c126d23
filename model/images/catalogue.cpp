#include "images/catalogue.h"

#include "shell/applets/table.h"

namespace maqueta::images {

ImageConfig unknownImage() {
    static const shell::RootImage root = [] {
        using shell::FileType;
        shell::RootImage made;
        for (const char* folder : {"/", "/bin", "/dev", "/etc", "/root", "/var"})
            made.files[folder] = {{FileType::Directory, 0755}};
        made.files["/tmp"] = {{FileType::Directory, 01777}};
        made.files["/etc/passwd"] = {{}, "root:x:0:0:root:/root:/bin/sh\n"};
        for (const std::string name : {"null", "zero", "urandom", "stdin", "stdout", "stderr"})
            made.files["/dev/" + name] = {{FileType::Device, 0666}, name};
        for (const shell::Applet& applet : shell::allApplets())
            made.files[shell::pathIn("/bin", applet.name)] = {{FileType::Regular, 0755},
                                                              shell::binaryOf(applet.name)};
        return made;
    }();
    ImageConfig config{.root = &root};
    config.environment.set("PATH", "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin");
    return config;
}
ImageConfig configOf(std::string_view) {
    return unknownImage();
}
bool isKnown(std::string_view) {
    return false;
}
std::string whyNotPublished(std::string_view) {
    return {};
}
shell::http::Response standInPage(std::string_view, std::string_view) {
    return {};
}

} // namespace maqueta::images
