#include "expectations/trial.h"

namespace maqueta::expectations {

Trial::Trial(Expectation, cluster::World) {}
bool Trial::work(sim::Duration) {
    return true;
}
std::size_t Trial::losses() const {
    return 0;
}
std::size_t Trial::survived() const {
    return 0;
}
const std::optional<Trial::Failure>& Trial::failure() const {
    static const std::optional<Failure> unwritten = Failure{};
    return unwritten;
}

} // namespace maqueta::expectations
