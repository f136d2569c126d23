#pragma once

#include "app/server/handler/request_info.h"
