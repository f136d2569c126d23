// The programs and files of the catalogue's images.
#pragma once

#include "shell/process/system.h"

namespace maqueta::images {

// All rows of the tables below.
std::span<const shell::Applet> imagePrograms();
std::span<const shell::Applet> nginxPrograms();
std::span<const shell::Applet> apachePrograms();
std::span<const shell::Applet> samplePrograms();
std::span<const shell::Applet> databasePrograms();
std::span<const shell::Applet> redisPrograms();
std::span<const shell::Applet> stressPrograms();
std::span<const shell::Applet> languagePrograms();
std::span<const shell::Applet> jobPrograms();
std::span<const shell::Applet> packagePrograms();

// A program that idles until it is stopped.
std::unique_ptr<shell::Program> pauseStarted();

// Returns the command that an entrypoint was given. Options alone are meant for `program`.
shell::Words commandFor(const shell::System& system, std::string_view program);
// The last step of an entrypoint, like `exec "$@"` in a script.
int becomeCommand(shell::System& system, const shell::Words& command);

void addNginxFiles(shell::ImageFiles& files);
void addUnprivilegedNginxFiles(shell::ImageFiles& files);
void addApacheFiles(shell::ImageFiles& files);
void addBootcampFiles(shell::ImageFiles& files);

} // namespace maqueta::images
