# The tests "sanitized/...": the parsers, the server, the session and one test of the window under the address and
# undefined-behaviour sanitizers. Only the units that hold that code are compiled again. The others come from this
# build, because a second whole build, such as the preset asan, takes longer than all of continuous integration may.
set(sanitized_units maqueta_simulation_requests maqueta_simulation_shell maqueta_commands_cli maqueta_commands_listener
    maqueta_window_playback maqueta_window_session maqueta_window_dialogs)
set(sanitized_folders fuzz server session saving)
# These spend their time in the simulation.
set(too_long "fuzz/wrong_types|session/(captions|drop_preview|lesson|past|reasons|typed_exercises)")
set(sanitizers -fsanitize=address,undefined -fno-sanitize-recover=all)

get_target_property(others maqueta_window MAQUETA_UNITS)
foreach(unit IN LISTS sanitized_units)
    string(REGEX MATCH "^maqueta_[a-z]+" library ${unit})
    set(sources "")
    foreach(original ${unit} ${unit}_hot)
        if(TARGET ${original})
            get_target_property(more ${original} SOURCES)
            list(APPEND sources ${more})
            list(REMOVE_ITEM others ${original})
        endif()
    endforeach()
    list(SORT sources)

    add_library(sanitized_${unit} OBJECT ${sources})
    target_link_libraries(sanitized_${unit} PRIVATE ${library}_usage)
    target_compile_options(sanitized_${unit} PRIVATE -O0 ${sanitizers})
    if(library STREQUAL "maqueta_window")
        add_dependencies(sanitized_${unit} ${unit}_moc)
        maqueta_precompiled(sanitized_${unit} sanitized ${window_headers})
    else()
        maqueta_precompiled(sanitized_${unit} sanitized ${standard_headers})
    endif()
    set_property(GLOBAL PROPERTY level_of_sanitized_${unit} hot)
endforeach()

# The linker keeps the first copy of an inline function, and that has to be the one with the checks.
list(TRANSFORM sanitized_units PREPEND sanitized_)
get_directory_property(tests TESTS)
foreach(folder IN LISTS sanitized_folders)
    set(program sanitized_${folder}_tests)
    add_executable(${program} "$<FILTER:$<TARGET_OBJECTS:${folder}_tests>,EXCLUDE,[.][gp]ch$>")
    set_target_properties(${program} PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests LINKER_LANGUAGE CXX)
    target_link_libraries(${program} PRIVATE test_base_gui maqueta_window_usage maqueta_resources ${sanitizers})
    maqueta_link_units(${program} PRIVATE ${sanitized_units} ${others})
    foreach(test IN LISTS tests)
        if(test MATCHES "^(${too_long})$" OR NOT test MATCHES "^${folder}/(.*)")
            continue()
        endif()
        add_test(NAME sanitized/${test} COMMAND ${program} ${CMAKE_MATCH_1})
        set_tests_properties(sanitized/${test} PROPERTIES TIMEOUT 1200 FAIL_REGULAR_EXPRESSION "${ran_nothing}"
            ENVIRONMENT "QT_QPA_PLATFORM=offscreen;QTEST_FUNCTION_TIMEOUT=1200000")
    endforeach()
endforeach()
