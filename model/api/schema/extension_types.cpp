#include "api/schema/types.h"

namespace maqueta::api::schema {
namespace {

// staging/src/k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1/types{,_jsonschema}.go.
// What Go reads by a method of its own (a schema or a list of them, a schema or a truth value)
// is `any`: no unknown field is looked for there.
constexpr TypeLine extensionLines[] = {
    {"CustomResourceDefinition",
     "+Object, spec CustomResourceDefinitionSpec, status? CustomResourceDefinitionStatus"},
    {"CustomResourceDefinitionSpec",
     "group string, names#3 CustomResourceDefinitionNames, scope string:ResourceScope, "
     "versions#7 []CustomResourceDefinitionVersion, conversion#9? *CustomResourceConversion, "
     "preserveUnknownFields? bool",
     R"(scope: required then {Cluster|Namespaced}
        versions[].schema.openAPIV3Schema: present "schemas are required"
        [afterVersions]
        names.plural, names.singular, names.kind, names.listKind: required)"},
    {"CustomResourceDefinitionNames",
     "plural string, singular? string, shortNames? []string, kind string, listKind? string, "
     "categories? []string",
     R"(plural, singular: unlessEmpty resourceWord
        kind, listKind: unlessEmpty kindName
        shortNames[]: resourceWord
        [afterKinds]
        categories[]: resourceWord)"},
    {"CustomResourceDefinitionVersion",
     "name string, served bool, storage bool, deprecated#7? bool, "
     "deprecationWarning? *string, schema#4? *CustomResourceValidation, "
     "subresources? *CustomResourceSubresources, "
     "additionalPrinterColumns? []CustomResourceColumnDefinition, "
     "selectableFields#9? []SelectableField",
     R"(name: resourceWord
        [deprecated]
        deprecationWarning: maxLength=256 "must be <= 256 characters long")"},
    {"CustomResourceValidation", "openAPIV3Schema? *JSONSchemaProps"},
    {"CustomResourceSubresources", "status? *any, scale? *CustomResourceSubresourceScale"},
    {"CustomResourceSubresourceScale",
     "specReplicasPath string, statusReplicasPath string, labelSelectorPath? *string"},
    {"CustomResourceColumnDefinition",
     "name string, type string, format? string, description? string, priority? int32, "
     "jsonPath string",
     R"(name: required
        type: required "must be one of boolean,date,integer,number,string" then
            {boolean|date|integer|number|string} "must be one of boolean,date,integer,number,string"
        format?: {byte|date|date-time|double|float|int32|int64|password}
            "must be one of byte,date,date-time,double,float,int32,int64,password")"},
    {"SelectableField", "jsonPath string"},
    {"CustomResourceConversion",
     "strategy string:ConversionStrategyType, webhook? *WebhookConversion",
     R"(strategy: required then {None|Webhook})"},
    {"WebhookConversion",
     "clientConfig#2? *apiextensions/WebhookClientConfig, conversionReviewVersions []string",
     R"(conversionReviewVersions: required then checkReviewVersions)"},
    {"apiextensions/WebhookClientConfig",
     "url#3? *string, service#1? *ServiceReference, caBundle? bytes"},
    {"CustomResourceDefinitionStatus",
     "conditions []CustomResourceDefinitionCondition, acceptedNames CustomResourceDefinitionNames, "
     "storedVersions []string"},
    {"CustomResourceDefinitionCondition",
     "type string:CustomResourceDefinitionConditionType, status string:ConditionStatus, "
     "lastTransitionTime? Time, reason? string, message? string"},
    {"JSONSchemaProps",
     "id? string, $schema? string:JSONSchemaURL, $ref? *string, description? string, type? string, "
     "format? string, title? string, default? *any, maximum? *double, exclusiveMaximum? bool, "
     "minimum? *double, exclusiveMinimum? bool, maxLength? *int64, minLength? *int64, "
     "pattern? string, maxItems? *int64, minItems? *int64, uniqueItems? bool, multipleOf? *double, "
     "enum? []any, maxProperties? *int64, minProperties? *int64, required? []string, items? *any, "
     "allOf? []JSONSchemaProps, oneOf? []JSONSchemaProps, anyOf? []JSONSchemaProps, "
     "not? *JSONSchemaProps, properties? map:JSONSchemaProps, additionalProperties? *any, "
     "patternProperties? map:JSONSchemaProps, dependencies? map:any, additionalItems? *any, "
     "definitions? map:JSONSchemaProps, externalDocs? *ExternalDocumentation, example? *any, "
     "nullable? bool, x-kubernetes-preserve-unknown-fields? *bool, "
     "x-kubernetes-embedded-resource? bool, x-kubernetes-int-or-string? bool, "
     "x-kubernetes-list-map-keys? []string, x-kubernetes-list-type? *string, "
     "x-kubernetes-map-type? *string, x-kubernetes-validations? []ValidationRule@rule",
     R"(type: unlessEmpty {array|boolean|integer|number|object|string})"},
    {"ExternalDocumentation", "description? string, url? string"},
    {"ValidationRule",
     "rule string, message? string, messageExpression? string, "
     "reason? *string:FieldValueErrorReason, fieldPath? string, optionalOldSelf? *bool",
     R"(reason?: {FieldValueDuplicate|FieldValueForbidden|FieldValueInvalid|FieldValueRequired})"},

    // staging/src/k8s.io/api/admissionregistration/v1/types.go
    {"ValidatingWebhookConfiguration", "+Object, webhooks? []ValidatingWebhook@name"},
    {"MutatingWebhookConfiguration", "+Object, webhooks? []MutatingWebhook@name"},
    {"ValidatingWebhook",
     "name string, clientConfig WebhookClientConfig, rules? []RuleWithOperations, "
     "failurePolicy? *string:FailurePolicyType, matchPolicy#9? *string:MatchPolicyType, "
     "namespaceSelector#5? *LabelSelector, objectSelector#10? *LabelSelector, "
     "sideEffects#6 *string:SideEffectClass, timeoutSeconds? *int32, "
     "admissionReviewVersions []string, matchConditions#11? []MatchCondition@name",
     R"(rules[]: nested
        failurePolicy: default=Fail {Fail|Ignore}
        matchPolicy: default=Equivalent {Equivalent|Exact}
        sideEffects: present "must specify one of None, NoneOnDryRun" then {None|NoneOnDryRun}
        timeoutSeconds: default=10 1..30 "the timeout value must be between 1 and 30 seconds"
        namespaceSelector, objectSelector: default={} nested
        [afterPolicies]
        clientConfig: checkWebhookClient
        matchConditions: maxItems=64
        matchConditions[]: nested
        admissionReviewVersions: required "must specify one of v1, v1beta1"
            then checkReviewVersions)"},
    {"MutatingWebhook",
     "+ValidatingWebhook, reinvocationPolicy#10? *string:ReinvocationPolicyType, "
     "objectSelector? *LabelSelector, matchConditions? []MatchCondition@name",
     R"(+ValidatingWebhook
        reinvocationPolicy?: default=Never {IfNeeded|Never})"},
    {"WebhookClientConfig", "url#3? *string, service#1? *ServiceReference, caBundle? bytes"},
    {"ServiceReference", "namespace string, name string, path? *string, port? *int32",
     R"(port: default=443 1..65535 "port is not valid: must be between 1 and 65535, inclusive")"},
    {"RuleWithOperations",
     "operations? []string:OperationType, apiGroups#2.1? []string, apiVersions#2.2? []string, "
     "resources#2.3? []string, scope#2.4? *string:ScopeType",
     R"(operations: required checkOperations
        operations[]: {*|CONNECT|CREATE|DELETE|UPDATE}
        apiGroups: required wildcardAlone "API groups"
        apiVersions: required wildcardAlone "API versions"
        apiVersions[]: required
        resources: required checkRuleResources
        scope: default=* {*|Cluster|Namespaced})"},
    {"NamedRuleWithOperations", "resourceNames? []string, +RuleWithOperations#2",
     R"(resourceNames[]: pathSegment unique
        +RuleWithOperations)"},
    {"MatchCondition", "name string, expression string",
     R"(expression: notBlank
        name: required then qualifiedName unique)"},
    {"ValidatingAdmissionPolicy",
     "+Object, spec? ValidatingAdmissionPolicySpec, status? ValidatingAdmissionPolicyStatus",
     R"(spec: default={} nested
        [status]
        status.typeChecking.expressionWarnings[], status.conditions[]: nested)"},
    {"ValidatingAdmissionPolicySpec",
     "paramKind? *ParamKind, matchConstraints? *MatchResources, validations? []Validation, "
     "failurePolicy? *string:FailurePolicyType, auditAnnotations? []AuditAnnotation, "
     "matchConditions? []MatchCondition@name, variables? []Variable@name",
     R"(failurePolicy: default=Fail {Fail|Ignore}
        paramKind?.apiVersion: checkGroupVersion
        paramKind?.kind: required then kindName
        matchConstraints: present then nested
        matchConstraints?.resourceRules: required
        matchConditions: maxItems=64
        matchConditions[], variables[], validations[]: nested)"},
    {"ParamKind", "apiVersion? string, kind? string"},
    {"MatchResources",
     "namespaceSelector? *LabelSelector, objectSelector? *LabelSelector, "
     "resourceRules? []NamedRuleWithOperations, excludeResourceRules? []NamedRuleWithOperations, "
     "matchPolicy#7? *string:MatchPolicyType",
     R"(matchPolicy: default=Equivalent {Equivalent|Exact}
        namespaceSelector, objectSelector: default={} nested
        resourceRules[], excludeResourceRules[]: nested)"},
    {"Validation",
     "expression string, message? string, reason? *string:StatusReason, messageExpression? string",
     R"(expression: notBlank "expression is not specified"
        self: checkValidationMessages
        reason?: {Forbidden|Invalid|RequestEntityTooLarge})"},
    {"AuditAnnotation", "key string, valueExpression string"},
    {"Variable", "name string, expression string",
     R"(name: notBlank "name is not specified" then checkCelName
        expression: notBlank "expression is not specified")"},
    {"ValidatingAdmissionPolicyStatus",
     "observedGeneration? int64, typeChecking? *TypeChecking, conditions? []Condition"},
    {"TypeChecking", "expressionWarnings? []ExpressionWarning"},
    {"ExpressionWarning", "fieldRef#2 string, warning string",
     R"(warning: required
        fieldRef: notBlank)"},
    {"ValidatingAdmissionPolicyBinding", "+Object, spec? ValidatingAdmissionPolicyBindingSpec",
     R"(spec: default={} nested)"},
    {"ValidatingAdmissionPolicyBindingSpec",
     "policyName? string, paramRef? *ParamRef, matchResources? *MatchResources, "
     "validationActions? []string:ValidationAction",
     R"(policyName: required then dns1123Subdomain
        paramRef?, matchResources?: nested
        validationActions[]: {Audit|Deny|Warn} unique
        validationActions: checkDenyOrWarn required "at least one validation action is required")"},
    {"ParamRef",
     "name? string, namespace? string, selector? *LabelSelector, "
     "parameterNotFoundAction? *string:ParameterNotFoundActionType",
     R"(name: pathSegment
        self: checkParamReference
        parameterNotFoundAction: required then {Deny|Allow})"},

    // staging/src/k8s.io/kube-aggregator/pkg/apis/apiregistration/v1/types.go
    {"APIService", "+Object, spec? APIServiceSpec, status? APIServiceStatus",
     R"(spec: default={}
        [status]
        status.conditions[].status: {True|False|Unknown})"},
    {"APIServiceSpec",
     "service? *apiregistration/ServiceReference, group? string, version? string, "
     "insecureSkipTLSVerify? bool, caBundle? bytes, groupPriorityMinimum#7 int32, "
     "versionPriority int32",
     R"(version: dns1035Label
        groupPriorityMinimum: 1..20000 "must be positive and less than 20000"
        versionPriority: 1..1000 "must be positive and less than 1000"
        service?: nested)"},
    {"apiregistration/ServiceReference", "namespace? string, name? string, port? *int32",
     R"(namespace, name: required
        +ServiceReference)"},
    {"APIServiceStatus", "conditions? []APIServiceCondition@type"},
    {"APIServiceCondition", "type string:APIServiceConditionType, status string:ConditionStatus, "
                            "lastTransitionTime? Time, reason? string, message? string"},
};

} // namespace

std::span<const TypeLine> extensionTypes() {
    return extensionLines;
}

} // namespace maqueta::api::schema
