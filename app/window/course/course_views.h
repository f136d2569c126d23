// The parts of the course work with these parts of the window, which outlive them.
#pragma once

class QMainWindow;

namespace maqueta::views {
class CanvasView;
class CaptionStrip;
class PaletteView;
class QuestionBar;
class TimelineBar;
class TopBar;
} // namespace maqueta::views

namespace maqueta::app {

class CourseConnections;
class DockPages;
class DocumentFiles;
class Preferences;
class Session;
class WindowLayout;

struct CourseViews {
    QMainWindow* window;
    Session* session;
    Preferences* preferences;
    DocumentFiles* files;
    WindowLayout* layout;
    DockPages* dock;
    views::TopBar* top;
    views::PaletteView* palette;
    views::CanvasView* canvas;
    views::CaptionStrip* caption;
    views::QuestionBar* question;
    views::TimelineBar* timeline;
    CourseConnections* course = nullptr; // It knows the lessons that there are, and their order.
};

} // namespace maqueta::app
