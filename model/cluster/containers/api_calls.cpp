#include "cluster/containers/exchanges.h"

namespace maqueta::cluster {

void Exchanges::askApi(shell::Ticket ticket, const Exchange&) {
    replied({}, {ticket, shell::http::spell(shell::http::Response{.status = 403})});
}

} // namespace maqueta::cluster
