#include "shell/applets/table.h"
#include "shell/net/programs.h"

namespace maqueta::shell {

std::span<const Applet> networkApplets() {
    static constexpr Applet rows[] = {
        {"curl", net::curl},       {"dig", net::nameTool},      {"getent", net::nameTool},
        {"host", net::nameTool},   {"httpd", net::httpd},       {"ifconfig", net::ifconfig},
        {"ip", net::ip},           {"nc", net::netcat},         {"netcat", net::netcat},
        {"netstat", net::netstat}, {"nslookup", net::nameTool}, {"ping", net::ping},
        {"ss", net::netstat},      {"telnet", net::netcat},     {"wget", net::wget},
    };
    return rows;
}

} // namespace maqueta::shell
