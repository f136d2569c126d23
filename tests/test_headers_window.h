// The same for tests of views and of the window.
#pragma once

#include "app/session/session.h"
#include "test_headers_cluster.h"
#include "views/canvas/canvas_scene.h"

#include <QtWidgets>
