# The views: Qt Widgets that observe and ask. They link the layers that they draw, and never app.
file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/*.cpp ${CMAKE_CURRENT_SOURCE_DIR}/*.h)
add_library(maqueta_views STATIC ${sources})
set_target_properties(maqueta_views PROPERTIES AUTOMOC ON)
target_include_directories(maqueta_views PUBLIC ${CMAKE_SOURCE_DIR})
# The model has members called emit and slots: those words are left to it.
target_compile_definitions(maqueta_views PUBLIC QT_NO_KEYWORDS)
# On Windows Qt declares a stream operator for an incomplete type, and fails when it asks whether JSON converts to that.
target_compile_definitions(maqueta_views PUBLIC $<$<PLATFORM_ID:Windows>:QT_NO_DEBUG_STREAM>)
# Most of a frame's time goes by in Qt: more optimization only takes time to compile. So it is for the window.
target_compile_options(maqueta_views PRIVATE $<$<CONFIG:Release>:-O1>)
maqueta_embed(maqueta_views maqueta::views webPageFiles ${CMAKE_CURRENT_SOURCE_DIR}/export/web/page.css
    ${CMAKE_CURRENT_SOURCE_DIR}/export/web/page.js)
maqueta_either(maqueta_views MAQUETA_CHARTS "/charts/chart\\.(cpp|h)$" "/left_out/chart\\.cpp$")
if(MAQUETA_CHARTS)
    target_link_libraries(maqueta_views PUBLIC Qt6::Charts)
endif()
maqueta_either(maqueta_views MAQUETA_GIF "/export/gif\\.cpp$" "/left_out/gif\\.cpp$")
if(MAQUETA_GIF)
    find_package(GIF REQUIRED)
    target_link_libraries(maqueta_views PRIVATE GIF::GIF)
endif()
maqueta_either(maqueta_views MAQUETA_VIDEO "/export/video\\.cpp$" "/left_out/video\\.cpp$")
if(MAQUETA_VIDEO)
    pkg_check_modules(FFMPEG REQUIRED IMPORTED_TARGET libavcodec libavformat libavutil libswscale)
    target_link_libraries(maqueta_views PRIVATE PkgConfig::FFMPEG)
endif()
# It also draws the shell inside a pod, so every build needs it.
pkg_check_modules(VTERM REQUIRED IMPORTED_TARGET vterm)
target_link_libraries(maqueta_views PUBLIC PkgConfig::VTERM)
target_link_libraries(maqueta_views PUBLIC maqueta_options Qt6::Widgets Qt6::Svg maqueta_whatif maqueta_lessons maqueta_document maqueta_diagram maqueta_application maqueta_cluster)
maqueta_precompiled(maqueta_views maqueta_views <QtWidgets> <nlohmann/json.hpp> <cluster/picture/picture.h> <cluster/trace/trace.h>)
