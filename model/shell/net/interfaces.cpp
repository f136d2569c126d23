// Programs that show the pod's own side of the network: its address and its open ports.
#include "base/sentence.h"
#include "shell/applets/options.h"
#include "shell/applets/words.h"
#include "shell/net/programs.h"

namespace maqueta::shell::net {
namespace {

std::string subnetOf(System& system) {
    return std::string(system.address().substr(0, system.address().rfind('.') + 1));
}

// Some network plugins derive it from the address, and so does the model.
std::string hardwareAddress(System& system) {
    std::string made = "0a:58";
    for (const std::string_view part : tools::split(system.address(), '.'))
        made +=
            ':' + tools::inRadix(static_cast<std::uint64_t>(wholeNumber(part).value_or(0)), 16, 2);
    return made;
}

// Prints both interfaces, or the one that is named.
int showInterfaces(System& system, std::string_view name, const std::string& lo,
                   const std::string& eth0) {
    if (!name.empty() && name != "lo" && name != "eth0")
        return system.fail("can't find device '" + std::string(name) + "'");
    system.out((name == "eth0" ? "" : lo) + (name == "lo" ? "" : eth0));
    return 0;
}

} // namespace

int netstat(System& system) {
    const bool ss = system.name() == "ss";
    const Options options(system, "t|tcp u|udp l|listening n|numeric a|all p e 4");
    if (!options) return options.status;
    const std::string which = options.has("a")   ? "servers and established"
                              : options.has("l") ? "only servers"
                                                 : "w/o servers";
    system.out(
        ss ? "State  Recv-Q Send-Q Local Address:Port  Peer Address:Port\n"
           : "Active Internet connections (" + which +
                 ")\nProto Recv-Q Send-Q Local Address           Foreign Address         State\n");
    if ((!options.has("l") && !options.has("a")) || (options.has("u") && !options.has("t")))
        return 0;
    for (const std::uint16_t port : system.openPorts()) {
        const std::string local = "0.0.0.0:" + std::to_string(port);
        system.out(ss ? "LISTEN 0      511    " + tools::padRight(local, 20) + "0.0.0.0:*\n"
                      : "tcp        0      0 " + tools::padRight(local, 24) +
                            "0.0.0.0:*               LISTEN\n");
    }
    return 0;
}

int ip(System& system) {
    const Options options(system, "4");
    if (!options) return options.status;
    Words words = options.operands;
    const std::string object = words.empty() ? "" : words[0];
    const auto is = [&](std::string_view whole) {
        return !object.empty() && whole.starts_with(object);
    };
    std::erase_if(words, [&](const std::string& word) {
        return word == object || base::isListed(word, "show sh s list ls l dev to exact");
    });
    const std::string address(system.address()), subnet = subnetOf(system);
    if (is("route") && (words.empty() || base::isAmong(base::joined(words, " "),
                                                       Words{"default", "0/0", "0.0.0.0/0"}))) {
        system.out("default via " + subnet + "1 dev eth0\n");
        if (words.empty()) system.out(subnet + "0/24 dev eth0 scope link  src " + address + '\n');
        return 0;
    }
    if ((!is("address") && !is("link")) || words.size() > 1)
        return system.unknown(MAQUETA_TEXT("Remarks", "this use of ip ") + object);
    const auto inet = [&](const std::string& line) {
        return is("link")
                   ? ""
                   : "    inet " + line + "\n       valid_lft forever preferred_lft forever\n";
    };
    return showInterfaces(
        system, words.empty() ? "" : words[0],
        "1: lo: <LOOPBACK,UP,LOWER_UP> mtu 65536 qdisc noqueue qlen 1000\n"
        "    link/loopback 00:00:00:00:00:00 brd 00:00:00:00:00:00\n" +
            inet("127.0.0.1/8 scope host lo"),
        "2: eth0: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1500 qdisc noqueue\n    link/ether " +
            hardwareAddress(system) + " brd ff:ff:ff:ff:ff:ff\n" +
            inet(address + "/24 brd " + subnet + "255 scope global eth0"));
}

int ifconfig(System& system) {
    const Options options(system, "a");
    if (!options) return options.status;
    if (options.operands.size() > 1)
        return system.unknown(MAQUETA_TEXT("Remarks", "changes to an interface"));
    return showInterfaces(
        system, options.operands.empty() ? "" : options.operands[0],
        "lo        Link encap:Local Loopback\n          inet addr:127.0.0.1  Mask:255.0.0.0\n"
        "          UP LOOPBACK RUNNING  MTU:65536  Metric:1\n\n",
        "eth0      Link encap:Ethernet  HWaddr " + hardwareAddress(system) +
            "\n          inet addr:" + std::string(system.address()) +
            "  Bcast:" + subnetOf(system) +
            "255  Mask:255.255.255.0\n          UP BROADCAST RUNNING MULTICAST  MTU:1500  "
            "Metric:1\n\n");
}

} // namespace maqueta::shell::net
