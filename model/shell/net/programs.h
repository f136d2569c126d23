// The network programs. rows.cpp gives them their names.
#pragma once

#include "shell/process/program.h"

namespace maqueta::shell::net {

std::unique_ptr<Program> wget();
std::unique_ptr<Program> curl();
std::unique_ptr<Program> netcat();   // also telnet
std::unique_ptr<Program> nameTool(); // nslookup, dig, host and getent
std::unique_ptr<Program> ping();
std::unique_ptr<Program> httpd();
int netstat(System& system); // also ss
int ip(System& system);
int ifconfig(System& system);

} // namespace maqueta::shell::net
