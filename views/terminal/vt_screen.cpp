#include "views/terminal/vt_screen.h"

#include "views/style/system_keys.h"

#include <QScopedValueRollback>

#include <algorithm>
#include <utility>

namespace maqueta::views {
namespace {

constexpr std::size_t mostAbove = 5000;

// Black to white, then the bright ones; each keeps a contrast of 4.5 to its ground, but for the
// one that is nearly the ground.
std::array<QColor, 16> coloursOn(const QColor& ground) {
    if (ground.lightness() < 128)
        return {0x252b36, 0xf0807f, 0x7fc97f, 0xe5c07b, 0x82aaff, 0xd59bf6, 0x6fd0d6, 0xd8dee9,
                0x8a94a8, 0xff9c9a, 0xa3e2a0, 0xffd98f, 0xa6c3ff, 0xe6bdff, 0x93e6ea, 0xffffff};
    return {0x1f2430, 0xb3261e, 0x1b6e2f, 0x7a5600, 0x1f4fb3, 0x8a2a9b, 0x0b6672, 0x5c6370,
            0x4a5160, 0xa81f17, 0x155f27, 0x6b4b00, 0x17439d, 0x782188, 0x085863, 0x1f2430};
}

bool isBlank(const VTermScreenCell& cell) {
    return cell.chars[0] == 0 && VTERM_COLOR_IS_DEFAULT_BG(&cell.bg) && !cell.attrs.reverse;
}

VTermModifier modifiersOf(const QKeyEvent& event) {
    int out = VTERM_MOD_NONE;
    if (event.modifiers() & Qt::ShiftModifier) out |= VTERM_MOD_SHIFT;
    if (event.modifiers() & Qt::AltModifier) out |= VTERM_MOD_ALT;
    if (event.modifiers() & controlKey) out |= VTERM_MOD_CTRL;
    return static_cast<VTermModifier>(out);
}

VTermKey terminalKeyOf(int key) {
    switch (key) {
    case Qt::Key_Return:
    case Qt::Key_Enter: return VTERM_KEY_ENTER;
    case Qt::Key_Tab:
    case Qt::Key_Backtab: return VTERM_KEY_TAB;
    case Qt::Key_Backspace: return VTERM_KEY_BACKSPACE;
    case Qt::Key_Escape: return VTERM_KEY_ESCAPE;
    case Qt::Key_Up: return VTERM_KEY_UP;
    case Qt::Key_Down: return VTERM_KEY_DOWN;
    case Qt::Key_Left: return VTERM_KEY_LEFT;
    case Qt::Key_Right: return VTERM_KEY_RIGHT;
    case Qt::Key_Insert: return VTERM_KEY_INS;
    case Qt::Key_Delete: return VTERM_KEY_DEL;
    case Qt::Key_Home: return VTERM_KEY_HOME;
    case Qt::Key_End: return VTERM_KEY_END;
    case Qt::Key_PageUp: return VTERM_KEY_PAGEUP;
    case Qt::Key_PageDown: return VTERM_KEY_PAGEDOWN;
    default: break;
    }
    if (key >= Qt::Key_F1 && key <= Qt::Key_F12)
        return static_cast<VTermKey>(VTERM_KEY_FUNCTION(key - Qt::Key_F1 + 1));
    return VTERM_KEY_NONE;
}

} // namespace

// libvterm's callbacks; `user` is the screen.
struct VtScreen::Calls {
    static VtScreen& of(void* user) { return *static_cast<VtScreen*>(user); }

    static void output(const char* bytes, std::size_t size, void* user) {
        of(user).answer_(QByteArray(bytes, static_cast<qsizetype>(size)));
    }
    static int property(VTermProp property, VTermValue* value, void* user) {
        if (property == VTERM_PROP_CURSORVISIBLE) of(user).showsCursor_ = value->boolean != 0;
        if (property == VTERM_PROP_ALTSCREEN) of(user).wholeScreen_ = value->boolean != 0;
        return 1;
    }
    // Only a program that wipes the screen touches all of it at once.
    static int damage(VTermRect area, void* user) {
        VtScreen& screen = of(user);
        if (screen.taking_ && area.start_row == 0 && area.end_row == screen.rows_)
            screen.mayReturn_ = 0;
        return 1;
    }
    static int push(int columns, const VTermScreenCell* cells, void* user) {
        Row row(cells, cells + columns);
        while (!row.empty() && isBlank(row.back())) row.pop_back();
        std::deque<Row>& above = of(user).above_;
        above.push_back(std::move(row));
        if (above.size() > mostAbove) {
            above.pop_front();
            ++of(user).dropped_;
        }
        of(user).mayReturn_ = std::min(of(user).mayReturn_ + 1, above.size());
        return 1;
    }
    static int pop(int columns, VTermScreenCell* cells, void* user) {
        std::deque<Row>& above = of(user).above_;
        if (of(user).mayReturn_ == 0) return 0;
        --of(user).mayReturn_;
        VTermScreenCell blank{};
        blank.width = 1;
        blank.fg.type = VTERM_COLOR_DEFAULT_FG;
        blank.bg.type = VTERM_COLOR_DEFAULT_BG;
        std::fill(cells, cells + columns, blank);
        const Row& row = above.back();
        std::copy_n(row.begin(), std::min(row.size(), static_cast<std::size_t>(columns)), cells);
        above.pop_back();
        return 1;
    }
};

VtScreen::VtScreen(std::function<void(const QByteArray&)> answer)
    : answer_(std::move(answer)), term_(vterm_new(rows_, columns_)) {
    static const VTermScreenCallbacks calls = [] {
        VTermScreenCallbacks out{};
        out.damage = &Calls::damage;
        out.settermprop = &Calls::property;
        out.sb_pushline = &Calls::push;
        out.sb_popline = &Calls::pop;
        return out;
    }();
    vterm_set_utf8(term_, 1);
    vterm_output_set_callback(term_, &Calls::output, this);
    screen_ = vterm_obtain_screen(term_);
    vterm_screen_set_callbacks(screen_, &calls, this);
    vterm_screen_enable_altscreen(screen_, 1);
    vterm_screen_reset(screen_, 1);
}

VtScreen::~VtScreen() {
    vterm_free(term_);
}

void VtScreen::take(const QByteArray& bytes) {
    const QScopedValueRollback taking(taking_, true);
    vterm_input_write(term_, bytes.constData(), static_cast<std::size_t>(bytes.size()));
}

void VtScreen::clear() {
    take("\x18\x1b[?1049l"); // Ends an unfinished escape sequence, and leaves a pager's screen.
    vterm_screen_reset(screen_, 1);
    above_.clear();
    mayReturn_ = 0;
}

void VtScreen::resize(int rows, int columns) {
    if (rows == rows_ && columns == columns_) return;
    rows_ = rows;
    columns_ = columns;
    vterm_set_size(term_, rows, columns);
}

bool VtScreen::press(const QKeyEvent& event) {
    const VTermModifier held = modifiersOf(event);
    if (const VTermKey key = terminalKeyOf(event.key()); key != VTERM_KEY_NONE) {
        // Shift alone changes nothing for those that write.
        const bool writes = key == VTERM_KEY_ENTER || key == VTERM_KEY_BACKSPACE;
        vterm_keyboard_key(term_, key,
                           writes ? static_cast<VTermModifier>(held & ~VTERM_MOD_SHIFT) : held);
        return true;
    }
    // Ctrl makes control characters, as on every terminal: Ctrl+C is the byte 3.
    const bool makesControl = event.key() == Qt::Key_Space ||
                              (event.key() >= Qt::Key_At && event.key() <= Qt::Key_Underscore);
    if ((held & VTERM_MOD_CTRL) && makesControl) {
        QByteArray bytes;
        if (held & VTERM_MOD_ALT) bytes += '\x1b';
        answer_(bytes + static_cast<char>(event.key() & 0x1f));
        return true;
    }
    const auto letters = event.text().toUcs4();
    if (letters.isEmpty() || letters.front() < ' ') return false;
    // A Mac's Option key has already chosen the letter.
    const auto meta = static_cast<VTermModifier>(onMac ? VTERM_MOD_NONE : held & VTERM_MOD_ALT);
    for (const uint letter : letters) vterm_keyboard_unichar(term_, letter, meta);
    return true;
}

void VtScreen::type(const QString& text) {
    answer_(text.toUtf8());
}

void VtScreen::paste(const QString& text) {
    vterm_keyboard_start_paste(term_);
    QString lines = text;
    lines.replace(QLatin1String("\r\n"), QLatin1String("\r")).replace('\n', '\r');
    answer_(lines.toUtf8());
    vterm_keyboard_end_paste(term_);
}

VtCell VtScreen::cellOf(VTermScreenCell cell) const {
    const auto colour = [this](VTermColor& from, const QColor& on) {
        if (VTERM_COLOR_IS_INDEXED(&from) && from.indexed.idx < 16)
            return coloursOn(on)[from.indexed.idx];
        vterm_screen_convert_color_to_rgb(screen_, &from);
        return QColor(from.rgb.red, from.rgb.green, from.rgb.blue);
    };
    VtCell out;
    constexpr std::uint32_t secondHalf = ~std::uint32_t{0}; // of a wide letter
    if (cell.chars[0] == secondHalf) cell.chars[0] = 0;
    for (int i = 0; i < VTERM_MAX_CHARS_PER_CELL && cell.chars[i] != 0; ++i) {
        const char32_t letter = cell.chars[i];
        out.text += QString::fromUcs4(&letter, 1);
    }
    out.width = std::max<int>(cell.width, 1);
    // A program that paints its own ground, as k9s does, means the colours of a dark terminal.
    if (!VTERM_COLOR_IS_DEFAULT_BG(&cell.bg)) out.ground = colour(cell.bg, Qt::black);
    if (!VTERM_COLOR_IS_DEFAULT_FG(&cell.fg))
        out.ink = colour(cell.fg, out.ground.isValid() ? out.ground : ground_);
    else if (out.ground.isValid())
        out.ink = coloursOn(out.ground).back();
    out.bold = cell.attrs.bold;
    out.italic = cell.attrs.italic;
    out.underlined = cell.attrs.underline != VTERM_UNDERLINE_OFF;
    out.struck = cell.attrs.strike;
    out.reversed = cell.attrs.reverse;
    return out;
}

std::vector<VtCell> VtScreen::row(int number) const {
    std::vector<VtCell> out;
    if (number < above()) {
        for (const VTermScreenCell& cell : above_[static_cast<std::size_t>(number)])
            out.push_back(cellOf(cell));
        return out;
    }
    for (int column = 0; column < columns_; ++column) {
        VTermScreenCell cell{};
        vterm_screen_get_cell(screen_, {number - above(), column}, &cell);
        out.push_back(cellOf(cell));
    }
    return out;
}

QString VtScreen::textOf(int number, int from, int to) const {
    QString out;
    const std::vector<VtCell> cells = row(number);
    const int end = std::min(to, static_cast<int>(cells.size()));
    for (int i = from; i < end; i += cells[static_cast<std::size_t>(i)].width) {
        const VtCell& cell = cells[static_cast<std::size_t>(i)];
        out += cell.text.isEmpty() ? QStringLiteral(" ") : cell.text;
    }
    while (out.endsWith(QLatin1Char(' '))) out.chop(1);
    return out;
}

QPoint VtScreen::cursor() const {
    VTermPos at;
    vterm_state_get_cursorpos(vterm_obtain_state(term_), &at);
    return {at.col, at.row};
}

} // namespace maqueta::views
