// The form pages of a Gateway and an HTTPRoute.
#include "views/editor/fields/forms.h"
#include "views/editor/fields/lenses.h"
#include "views/editor/fields/offers.h"
#include "views/style/texts.h"

namespace maqueta::views::form {
namespace {

Options gatewayClasses(const Context& context) {
    Options names;
    for (const application::ObjectId& id : context.graph->leftOut)
        if (id.kind == "GatewayClass") names.push_back({toQString(id.name)});
    return names;
}

class GatewayForms {
    Q_DECLARE_TR_FUNCTIONS(GatewayForms)

public:
    // clang-format off
    static std::vector<Page> gateway() {
        return {{FormText::tr("Basics"), {
            {2, {rows("/spec/listeners", tr("Listeners"),
                    tr("A listener opens one port, for one host or for all."),
                    {line("/name", tr("Name")).needed(),
                     choice("/protocol", spelled({"HTTP", "HTTPS"}), tr("Protocol")),
                     number("/port", tr("Port")).needed(),
                     line("/hostname", tr("Host")).hint(tr("every host")).wide(3),
                     choice("/allowedRoutes/namespaces/from",
                        {{"Same", tr("its namespace")}, {"All", tr("everywhere")},
                         {"Selector", tr("selected ones")}}, tr("Routes from"),
                        tr("Only routes of these namespaces may use the listener.")).wide(3)})
                    .startingWith(R"({"protocol": "HTTP"})")}},
            {1, {line("/spec/gatewayClassName", tr("Class"),
                    tr("The class says which controller serves this Gateway."))
                    .offering(gatewayClasses),
                 links(application::EdgeType::Routes, tr("Leads to"),
                    tr("These routes name the Gateway."))}}}},
            detailsPage()};
    }

    static std::vector<Page> route() {
        const Field matches = rows("/matches", tr("Path"),
            tr("The rule takes a request that fits one of these, or all if there is none."),
            {line("/path/value", tr("Path")).needed(),
             choice("/path/type", {{"PathPrefix", tr("and below")}, {"Exact", tr("exactly")},
                                   {"RegularExpression", tr("as a pattern")}}, tr("Match"),
                tr("A prefix also matches every path below it."))});
        const Field backends = rows("/backendRefs", "Service",
            tr("Each Service gets its weight's share of the requests."),
            {line("/name", "Service").offering(namesOf("Service")).needed().wide(3),
             number("/port", tr("Port")).offering(servicePorts).needed().wide(3),
             number("/weight", tr("Weight")).hint("1")});
        return {{FormText::tr("Basics"), {
            {2, {rows("/spec/rules", tr("Rules"),
                    tr("A rule leads the requests that it matches to its Services."),
                    {Field(matches).wide(3), Field(backends).wide(5)})}},
            {1, {line("/spec/hostnames", joined(words()), tr("Hosts"),
                    tr("The route takes the requests for these hosts.")).hint(tr("every host")),
                 rows("/spec/parentRefs", "Gateway",
                    tr("The route gets its requests from these Gateways."),
                    {line("/name", "Gateway").offering(namesOf("Gateway")).needed(),
                     line("/namespace", "Namespace").offering(namespaces)})}}}},
            detailsPage()};
    }
    // clang-format on
};

} // namespace

std::vector<Page> gatewayPages() {
    return GatewayForms::gateway();
}

std::vector<Page> routePages() {
    return GatewayForms::route();
}

} // namespace maqueta::views::form
