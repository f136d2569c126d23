#include "views/style/stock.h"

namespace maqueta::views {
namespace {

constexpr qsizetype mostTexts = 2000;
constexpr qint64 mostBytes = 64LL << 20;

} // namespace

const Lettering* Stock::lettering(const TextKey& key) const {
    const auto at = texts_.constFind(key);
    return at == texts_.cend() ? nullptr : &*at;
}

const Lettering& Stock::add(const TextKey& key, Lettering lettering) {
    if (texts_.size() >= mostTexts) texts_.clear();
    lettering.number = ++lastNumber_;
    return *texts_.insert(key, lettering);
}

std::shared_ptr<const Symbol> Stock::add(const Key& key, Symbol symbol) {
    if (symbols_.size() >= mostTexts) symbols_.clear();
    symbol.number = ++lastNumber_;
    return *symbols_.insert(key, std::make_shared<const Symbol>(std::move(symbol)));
}

const QPixmap* Stock::pixels(const Key& key) const {
    const auto at = shapes_.constFind(key);
    return at == shapes_.cend() ? nullptr : &*at;
}

const QPixmap& Stock::add(const Key& key, const QPixmap& shape) {
    bytes_ += 4LL * shape.width() * shape.height();
    if (bytes_ > mostBytes) {
        shapes_.clear();
        bytes_ = 4LL * shape.width() * shape.height();
    }
    return *shapes_.insert(key, shape);
}

} // namespace maqueta::views
