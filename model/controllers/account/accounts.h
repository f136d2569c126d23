// These controllers give every namespace its account `default` and its root certificate, and fill
// the Secrets that ask for the token of an account (pkg/controller/serviceaccount,
// pkg/controller/certificates/rootcacertpublisher).
#pragma once

#include "controllers/loop/sync.h"

namespace maqueta::controllers {

void onChangeForAccounts(Step& step, api::Kind kind, const api::Versioned& before,
                         const api::Versioned& now);
Outcome reconcileDefaultAccount(Sync& sync);
Outcome reconcileTokenSecret(Sync& sync);

void onChangeForRootCertificates(Step& step, api::Kind kind, const api::Versioned& before,
                                 const api::Versioned& now);
Outcome reconcileRootCertificate(Sync& sync);

} // namespace maqueta::controllers
