# The program. Its headless commands need no GUI module; the window and the pictures join in when MAQUETA_GUI is on.
# Everything that needs the operating system is in platform: see README.md.
if(WIN32)
    set(other_systems "posix|linux|macos")
    set(system_libraries advapi32 ole32 shell32 user32 uuid ws2_32 mswsock)
elseif(APPLE)
    set(other_systems "windows|linux")
    set(system_libraries objc)
else()
    set(other_systems "windows|macos")
endif()
if(MAQUETA_SHELL)
    set(without window/left_out/)
else()
    set(without window/shell/ platform/posix/pseudo_terminal)
endif()
set(precompiled <QString> ${standard_headers})

# The macros of the system's headers, which Boost.Asio includes too, must not reach other files.
set(sockets server/transport/listener.cpp server/transport/loopback_call.cpp)
maqueta_library(platform none platform EXCEPT "^platform/(${other_systems}|launcher|allocator)/" ${without}
    USES maqueta_base maqueta_qt ${system_libraries})
maqueta_library(server light server EXCEPT ${sockets} USES maqueta_model maqueta_platform OpenSSL::SSL)
maqueta_library(sockets none ${sockets} USES maqueta_server)
target_link_libraries(maqueta_server PUBLIC maqueta_sockets)
# Asio has a memory fence, of which g++ warns that the thread sanitizer does not see it.
if(CMAKE_CXX_FLAGS MATCHES "-fsanitize=thread")
    target_compile_options(maqueta_sockets PRIVATE $<$<CXX_COMPILER_ID:GNU>:-Wno-tsan>)
endif()
maqueta_library(commands none storage console input desktop import explain cli whatif course
    EXCEPT "^desktop/(${other_systems})/" USES maqueta_server)
maqueta_library(bench light bench USES maqueta_commands)

file(GLOB examples CONFIGURE_DEPENDS ../resources/examples/*.yaml)
maqueta_embed(maqueta_commands maqueta::app exampleFiles ${examples})
file(GLOB lessons CONFIGURE_DEPENDS ../resources/lessons/*.maqueta-lesson ../resources/lessons/*.json)
maqueta_embed(maqueta_commands maqueta::app lessonFiles ${lessons})
maqueta_embed(maqueta_commands maqueta::app desktopFiles ../resources/icons/org.maqueta.Maqueta.svg
    ../packaging/org.maqueta.Maqueta.desktop ../packaging/org.maqueta.Maqueta.mime.xml)

# The Spanish texts, compiled into :/i18n. `cmake --build FOLDER --target texts` brings the .ts up to date with
# the sources; the test `translations` fails while one of its texts is missing or not finished.
set(spanish ${CMAKE_SOURCE_DIR}/resources/translations/maqueta_es.ts)
set_source_files_properties(${spanish} PROPERTIES OUTPUT_LOCATION ${CMAKE_CURRENT_BINARY_DIR})
add_library(maqueta_spanish OBJECT)
target_link_libraries(maqueta_spanish PRIVATE Qt6::Core)
qt_add_lrelease(maqueta_spanish TS_FILES ${spanish} QM_FILES_OUTPUT_VARIABLE compiled)
qt_add_resources(maqueta_spanish i18n PREFIX /i18n BASE ${CMAKE_CURRENT_BINARY_DIR} FILES ${compiled})
# A compiled catalogue cannot list its patterns, which views/terminal/remarks.h needs.
qt_add_resources(maqueta_spanish patterns PREFIX /i18n BASE ${CMAKE_SOURCE_DIR}/resources/translations FILES ${spanish})
include(${CMAKE_SOURCE_DIR}/resources/translations/lupdate.cmake)
add_custom_target(texts COMMAND ${lupdate} -ts ${spanish} WORKING_DIRECTORY ${CMAKE_SOURCE_DIR} VERBATIM)

add_executable(maqueta main.cpp)
maqueta_memory(maqueta)
target_link_libraries(maqueta PRIVATE maqueta_bench maqueta_spanish)

if(MAQUETA_GUI)
    set(precompiled ${window_headers})
    maqueta_library(playback light playback USES maqueta_views maqueta_commands)
    maqueta_library(session none picture session USES maqueta_playback)
    maqueta_library(window none window window_bench EXCEPT ${without} USES maqueta_session maqueta_bench)
    set_target_properties(maqueta_playback maqueta_session maqueta_window PROPERTIES AUTOMOC ON)
    target_compile_definitions(maqueta PRIVATE MAQUETA_GUI)
    # The icons and the manual, compiled once for the program and its tests.
    add_library(maqueta_resources OBJECT ${CMAKE_SOURCE_DIR}/resources/resources.qrc)
    set_target_properties(maqueta_resources PROPERTIES AUTORCC ON)
    target_link_libraries(maqueta_resources PRIVATE Qt6::Core)
    target_link_libraries(maqueta PRIVATE maqueta_window maqueta_resources)
    if(MAQUETA_BUILT_IN_FILES)
        file(GLOB built_in ${MAQUETA_BUILT_IN_FILES})
        foreach(file IN LISTS built_in)
            cmake_path(GET file FILENAME name)
            set_source_files_properties(${file} PROPERTIES QT_RESOURCE_ALIAS ${name})
        endforeach()
        qt_add_resources(maqueta built_in PREFIX /built-in FILES ${built_in})
    endif()
endif()
