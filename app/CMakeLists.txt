# The program. Its headless commands need no GUI module; the window and the pictures join in when MAQUETA_GUI is on.
if(WIN32)
    set(system windows)
elseif(APPLE)
    set(system macos)
else()
    set(system linux)
endif()
set(headless console cli course import input whatif desktop/${system})
set(gui playback kubectl session picture window window_bench)

function(maqueta_app_part name)
    set(sources)
    foreach(folder IN LISTS ARGN)
        file(GLOB_RECURSE found CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/${folder}/*.cpp ${CMAKE_CURRENT_SOURCE_DIR}/${folder}/*.h)
        list(APPEND sources ${found})
    endforeach()
    add_library(${name} STATIC ${sources})
    target_include_directories(${name} PUBLIC ${CMAKE_SOURCE_DIR})
    target_link_libraries(${name} PUBLIC maqueta_options)
endfunction()

# Everything that needs the operating system is in this one library: see platform/README.md.
if(WIN32)
    maqueta_app_part(maqueta_platform platform/windows)
    target_link_libraries(maqueta_platform PRIVATE advapi32 ole32 shell32 user32 uuid ws2_32)
elseif(APPLE)
    maqueta_app_part(maqueta_platform platform/posix platform/macos)
    target_link_libraries(maqueta_platform PRIVATE objc)
else()
    maqueta_app_part(maqueta_platform platform/posix platform/linux)
endif()
file(GLOB portable CONFIGURE_DEPENDS platform/*.cpp platform/*.h)
target_sources(maqueta_platform PRIVATE ${portable})
if(NOT MAQUETA_SHELL)
    set_source_files_properties(platform/posix/pseudo_terminal.cpp PROPERTIES HEADER_FILE_ONLY ON)
endif()
target_link_libraries(maqueta_platform PUBLIC maqueta_base)
maqueta_precompiled(maqueta_platform maqueta_base)

# It keeps documents and snapshots on a disk. Tests of the model link it without the rest of the program.
maqueta_app_part(maqueta_storage storage)
target_link_libraries(maqueta_storage PUBLIC maqueta_platform maqueta_document)
maqueta_precompiled(maqueta_storage maqueta_base)

# What answers real clients. Tests and `conformance` use it without the program.
maqueta_app_part(maqueta_server server)
target_link_libraries(maqueta_server PUBLIC maqueta_history maqueta_manifest maqueta_cluster maqueta_document maqueta_platform
    PRIVATE Boost::headers OpenSSL::SSL ZLIB::ZLIB)
maqueta_precompiled(maqueta_server maqueta_base)
if(WIN32)
    target_link_libraries(maqueta_server PRIVATE mswsock)
endif()
# Boost.Beast takes long to compile: only a change of this file pays for it.
set_source_files_properties(server/transport/listener.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)

maqueta_app_part(maqueta_cli ${headless})
target_sources(maqueta_cli PRIVATE desktop/desktop_command.cpp desktop/menu_entry.h)
target_compile_definitions(maqueta_cli PUBLIC MAQUETA_VERSION="${PROJECT_VERSION}")
target_link_libraries(maqueta_cli PUBLIC maqueta_server maqueta_storage maqueta_lessons
    $<TARGET_NAME_IF_EXISTS:maqueta_dump> $<TARGET_NAME_IF_EXISTS:maqueta_whatif>)
maqueta_precompiled(maqueta_cli maqueta_base)
file(GLOB examples CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/resources/examples/*.yaml)
maqueta_embed(maqueta_cli maqueta::app exampleFiles ${examples})
file(GLOB lessons CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/resources/lessons/*.maqueta-lesson ${CMAKE_SOURCE_DIR}/resources/lessons/*.json)
maqueta_embed(maqueta_cli maqueta::app lessonFiles ${lessons})
maqueta_embed(maqueta_cli maqueta::app desktopFiles ${CMAKE_SOURCE_DIR}/resources/icons/org.maqueta.Maqueta.svg
    ${CMAKE_SOURCE_DIR}/packaging/org.maqueta.Maqueta.desktop ${CMAKE_SOURCE_DIR}/packaging/org.maqueta.Maqueta.mime.xml)

# These libraries wait for the model most of the time, so more optimization would only take time to compile.
foreach(part maqueta_platform maqueta_storage maqueta_server maqueta_cli)
    target_compile_options(${part} PRIVATE $<$<CONFIG:Release>:-O1>)
endforeach()

# Rows of `maqueta bench` spend time in the loops of these two folders, so they are optimized as the model is.
maqueta_app_part(maqueta_bench bench explain)
target_link_libraries(maqueta_bench PUBLIC maqueta_cli)
maqueta_precompiled(maqueta_bench maqueta_base)

add_executable(maqueta main.cpp)
maqueta_memory(maqueta)
target_link_libraries(maqueta PRIVATE maqueta_bench)

if(MAQUETA_GUI)
    maqueta_app_part(maqueta_app ${gui})
    maqueta_either(maqueta_app MAQUETA_SHELL "/window/shell/[^/]+$" "/left_out/own_shell\\.cpp$")
    set_target_properties(maqueta_app PROPERTIES AUTOMOC ON)
    target_link_libraries(maqueta_app PUBLIC maqueta_bench maqueta_views)
    target_compile_options(maqueta_app PRIVATE $<$<CONFIG:Release>:-O1>)
    maqueta_precompiled(maqueta_app maqueta_views)
    target_compile_definitions(maqueta PRIVATE MAQUETA_GUI)
    target_link_libraries(maqueta PRIVATE maqueta_app)
    set_target_properties(maqueta PROPERTIES AUTORCC ON)
    target_sources(maqueta PRIVATE ${CMAKE_SOURCE_DIR}/resources/resources.qrc)
    if(MAQUETA_BUILT_IN_FILES)
        file(GLOB built_in ${MAQUETA_BUILT_IN_FILES})
        foreach(file IN LISTS built_in)
            cmake_path(GET file FILENAME name)
            set_source_files_properties(${file} PROPERTIES QT_RESOURCE_ALIAS ${name})
        endforeach()
        qt_add_resources(maqueta built_in PREFIX /built-in FILES ${built_in})
    endif()

    # The Spanish texts, compiled into :/i18n. `cmake --build FOLDER --target texts` brings the .ts up to date with
    # the sources; the test `translations` fails while one of its texts is missing or not finished.
    set(spanish ${CMAKE_SOURCE_DIR}/resources/translations/maqueta_es.ts)
    set_source_files_properties(${spanish} PROPERTIES OUTPUT_LOCATION ${CMAKE_CURRENT_BINARY_DIR})
    qt_add_lrelease(maqueta TS_FILES ${spanish} QM_FILES_OUTPUT_VARIABLE compiled)
    qt_add_resources(maqueta i18n PREFIX /i18n BASE ${CMAKE_CURRENT_BINARY_DIR} FILES ${compiled})
    include(${CMAKE_SOURCE_DIR}/resources/translations/lupdate.cmake)
    add_custom_target(texts COMMAND ${lupdate} -ts ${spanish} WORKING_DIRECTORY ${CMAKE_SOURCE_DIR} VERBATIM)
endif()
