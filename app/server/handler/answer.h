// Turns the answers of the model's API into HTTP responses.
#pragma once

#include "api/http/answer.h"
#include "app/server/transport/http.h"

namespace maqueta::app {

using api::http::Accepted;
using api::http::AnswerStyle;
using api::http::ShownMoment;

HttpResponse jsonTextResponse(int status, std::string text);
HttpResponse jsonResponse(int status, const base::Json& body, bool yaml = false);
HttpResponse failureResponse(const api::Failure& failure);

} // namespace maqueta::app
