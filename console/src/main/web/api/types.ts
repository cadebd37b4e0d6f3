// The API's bodies under the console's names. `generated.ts` comes from the OpenAPI document, where states are plain
// strings. They are narrowed here, so that the compiler finds a state without a word or color.
import type * as Api from "./generated";

type Narrow<Body, Fields extends Partial<Body>> = Omit<Body, keyof Fields> & Fields;

/** The address of a file. `cluster` is its overlay. */
export interface Coordinate {
  environment: string;
  application: string;
  cluster: string;
  file: string;
}

/** Whether a release ever became current. */
export type Outcome = "released" | "gray" | "pending" | "aborted";

export type FileView = Api.FileResponse;
export type ListedFile = Api.FileListEntry;
export type ListedRelease = Narrow<Api.ReleaseListEntry, { outcome?: Outcome }>;
export type Releases = Narrow<Api.ReleaseList, { releases: ListedRelease[] }>;
export type KeyChange = Api.DiffResponseKey;
export type Difference = Narrow<
  Omit<Api.DiffResponse, "from" | "to">,
  { lines: Narrow<Api.DiffResponseLine, { kind: "same" | "removed" | "added" }>[] }
>;
export type Check = Api.CheckResponse;
export type Hit = Api.SearchResponseHit;
export type UnusedKeys = Api.UnusedKeyList;
export type CanaryRule = Api.GrayRuleListEntry;
export type FileSettings = Api.FileSettingsResponse;
export type RuleList = Api.RuleList;
export type EnvironmentSettings = Api.EnvironmentSettingsResponse;
export type Change = Narrow<
  Api.ChangeInfo,
  { state: "DRAFT" | "REVIEW" | "APPROVED" | "RELEASING" | "RELEASED" | "REJECTED" }
>;

export type ChangeDetails = Narrow<Api.ChangeDetails, Pick<Change, "state">>;
export type RolloutRequest = Api.StartRolloutRequest;

export type KeyStatus = Narrow<
  Api.InstanceStatusKey,
  { effect: "live" | "restart_required" | "overridden" | "not_read" | "failed" | "unknown" }
>;
export type FileOnInstance = Narrow<
  Api.InstanceStatusFileState,
  { state: "applied" | "rejected" | "offered"; keys?: KeyStatus[] }
>;
export type Instance = Narrow<Api.InstanceStatus, { files: FileOnInstance[] }>;
export type InstanceCount = Api.InstanceSearchResponseCount;
export type InstancePage = Narrow<Api.InstanceSearchResponse, { instances: Instance[] }>;
export type EffectiveConfig = Api.EffectiveResponse;
export type EffectiveTemplate = Api.EffectiveResponseTemplate;

export type Phase =
  | "QUEUED"
  | "PENDING"
  | "CAN_COMMIT"
  | "PRE_COMMIT"
  | "STAGE"
  | "DO_COMMIT"
  | "ABORTING"
  | "ROLLING_BACK"
  | "COMMITTED"
  | "ABORTED"
  | "ROLLED_BACK";
export type InstanceState =
  | "OFFERED"
  | "ACCEPTED"
  | "PREPARED"
  | "APPLIED"
  | "REJECTED"
  | "FAILED"
  | "REVERTED"
  | "LOST"
  | "LEFT"
  | "RESTART_PENDING"
  | "RESTARTING";
export type Rollout = Narrow<Api.RolloutResponse, { phase: Phase }>;
export type RolloutInstance = Narrow<Api.RolloutInstanceListTarget, { state: InstanceState }>;
export type Judged = Api.StageAssessment;
export type Guard = Api.StageAssessmentCheck;

export type Policy = Narrow<Api.PolicyInfo, { mode: "off" | "recommend" | "approve" | "auto" }>;
export type PolicyMeasurements = Api.PolicyMeasurements;
export type PolicyDescription = Api.PolicyDescription;
export type Decision = Api.DecisionListEntry;
export type Explained = Api.DecisionExplanation;
export type BacktestResult = Api.BacktestResponseReport;
export type TuningPause = Api.OverrideEntry;
export type TimelineEntry = Api.KeyTimelineEntry;
/** An entry of an application's timeline. A deployment has no file. */
export type ApplicationEvent = Narrow<Api.TimelinePageEntry, { file?: string; cluster?: string; outcome?: Outcome }>;

export type Cluster = Api.ClusterInfo;
export type Member = Narrow<Api.MemberReport, { kind: "voter" | "learner" | "witness" }>;
export type AuditRecord = Api.AuditPageEntry;
export type Token = Api.TokenInfo;
export type Channel = Api.ChannelResponse;
export type NotificationDelivery = Narrow<Api.DeliveryResponse, { state: "pending" | "delivered" | "failed" }>;
