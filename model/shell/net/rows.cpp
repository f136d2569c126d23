#include "shell/applets/table.h"
#include "shell/net/programs.h"

namespace maqueta::shell {

std::span<const Applet> networkApplets() {
    static constexpr Applet rows[] = {
        {"curl", nullptr, net::curl},
        {"dig", nullptr, net::nameTool},
        {"getent", nullptr, net::nameTool},
        {"host", nullptr, net::nameTool},
        {"httpd", nullptr, net::httpd},
        {"ifconfig", net::ifconfig},
        {"ip", net::ip},
        {"nc", nullptr, net::netcat},
        {"netcat", nullptr, net::netcat},
        {"netstat", net::netstat},
        {"nslookup", nullptr, net::nameTool},
        {"ping", nullptr, net::ping},
        {"ss", net::netstat},
        {"telnet", nullptr, net::netcat},
        {"wget", nullptr, net::wget},
    };
    return rows;
}

} // namespace maqueta::shell
