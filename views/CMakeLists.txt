# The views: Qt Widgets that observe and ask.
set(without "")
# With an option off, a file of left_out takes the place of the real one.
foreach(pair "GIF;export/gif" "VIDEO;export/video")
    list(POP_FRONT pair option real)
    cmake_path(GET real FILENAME name)
    if(MAQUETA_${option})
        list(APPEND without left_out/${name}.cpp)
    else()
        list(APPEND without ${real}.cpp)
    endif()
endforeach()
set(libraries Qt6::Widgets Qt6::Svg PkgConfig::VTERM Qt6::Charts)
if(MAQUETA_GIF)
    find_package(GIF REQUIRED GLOBAL)
    list(APPEND libraries GIF::GIF)
endif()
if(MAQUETA_VIDEO)
    pkg_check_modules(FFMPEG REQUIRED IMPORTED_TARGET GLOBAL libavcodec libavformat libavutil libswscale)
    list(APPEND libraries PkgConfig::FFMPEG)
endif()
# It also draws the shell inside a pod, so every build needs it.
pkg_check_modules(VTERM REQUIRED IMPORTED_TARGET GLOBAL vterm)

maqueta_sources(${CMAKE_CURRENT_SOURCE_DIR} EXCEPT ${without})
maqueta_library(views ABOVE model MOC LINKS ${libraries} PRECOMPILED ${window_headers})
# The model has members called emit and slots: those words are left to it.
target_compile_definitions(maqueta_views_usage INTERFACE QT_NO_KEYWORDS)
# On Windows Qt declares a stream operator for an incomplete type, and fails when it asks whether JSON converts to that.
target_compile_definitions(maqueta_views_usage INTERFACE $<$<PLATFORM_ID:Windows>:QT_NO_DEBUG_STREAM>)
maqueta_embed(maqueta_views_panels maqueta::views webPageFiles ${CMAKE_CURRENT_SOURCE_DIR}/export/web/page.css
    ${CMAKE_CURRENT_SOURCE_DIR}/export/web/page.js)
