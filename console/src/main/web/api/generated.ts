// Generated from /openapi.json by GeneratedClientIT. Do not edit.
export type paths = Record<string, never>;
export type webhooks = Record<string, never>;
export interface components {
    schemas: {
        AccessRequest: {
            /** @description Required. */
            role?: string;
            grants?: components["schemas"]["GrantRequest"][];
            keys?: components["schemas"]["KeyGrantRequest"][];
            groups?: string[];
        };
        AccessReview: {
            holders: components["schemas"]["AccessReviewHolder"][];
            /** @description What the review cannot know, as sentences. */
            limits: string[];
        };
        AccessReviewHolder: {
            /** @description user, login, token, group, external-group or trust-rule. */
            kind: string;
            name: string;
            /** @description A token's id, ldap or oidc, or the subject and claims of a trust rule's workloads; otherwise empty. */
            detail: string;
            /** @description The verbs on the file itself. */
            verbs: string[];
            /** @description read and read-secret, if the holder has them only through other files. */
            indirectVerbs: string[];
            /** @description Those other files, which import the file or refer to its keys. */
            through: string[];
            sources: components["schemas"]["AccessReviewSource"][];
            /** @description Present for a token. */
            activity?: components["schemas"]["TokenActivity"];
        };
        AccessReviewSource: {
            role?: string;
            /** @description The group that has the grant. */
            group?: string;
            grant?: string;
        };
        AddMemberRequest: {
            /** @description Required. */
            id?: string;
            /** @description Required: host:port. */
            peerAddress?: string;
            apiAddress?: string;
            witness?: boolean;
        };
        AlertList: {
            alerts: components["schemas"]["AlertListEntry"][];
            /** @description The names of all alerts that were ever received. */
            known: string[];
        };
        AlertListEntry: {
            id: string;
            name: string;
            /** Format: int64 */
            receivedMillis: number;
        };
        AlertReceipt: {
            /** Format: int32 */
            received: number;
        };
        ApplicationList: {
            /** Format: int64 */
            revision: number;
            applications: string[];
        };
        AppliedCommit: {
            id: string;
            branch: string;
            ancestors: string[];
        };
        AuditPage: {
            records: components["schemas"]["AuditPageEntry"][];
            /**
             * Format: int64
             * @description The start of the next page; null on the last page. Other pages can be short or empty too.
             */
            before?: number | null;
            /** @description Present on the last page if retention has removed a part of the period: the time of the oldest record. */
            retainedSince?: string;
        };
        AuditPageEntry: {
            /** Format: int64 */
            number: number;
            /** Format: int64 */
            revision: number;
            time: string;
            who: string;
            action: string;
            target: string;
            detail: string;
            hash: string;
        };
        AuditSettingsRequest: {
            keys?: boolean;
            /** Format: int64 */
            keepRecords?: number;
            secretReads?: boolean;
        };
        AuditSettingsResponse: {
            /** @description Whether writes to raw keys and leases are recorded. */
            keys: boolean;
            /** Format: int64 */
            keepRecords: number;
            secretReads: boolean;
        };
        AuditVerification: {
            intact: boolean;
            /** Format: int64 */
            records: number;
            /** @description The hash of the last record. */
            head: string;
            problem: string;
        };
        BacktestResponse: {
            policies: components["schemas"]["BacktestResponseReport"][];
        };
        BacktestResponseReport: {
            policy: string;
            /** Format: int32 */
            ticks: number;
            /** Format: int32 */
            changes: number;
            warnings: string[];
            /** Format: double */
            low?: number | null;
            /** Format: double */
            high?: number | null;
            /** @description The number of ticks without a change, by reason. */
            refusedOrNothing: {
                [key: string]: number;
            };
            first: components["schemas"]["BacktestResponseStep"][];
        };
        BacktestResponseStep: {
            time: string;
            from: string;
            to: string;
            reason: string;
        };
        BakeInfo: {
            application: string;
            /** @description baking, no-harm-seen, worse or not-judged */
            result: string;
            /** @description The figures, or why the write was not judged. Absent while it is baking. */
            detail?: string;
            /** @description When the bake time ends. Present only while it is baking. */
            until?: string;
        };
        BrowserSessionInfo: {
            expires?: string;
            name?: string;
            open: boolean;
            /** @description local, ldap or oidc; absent for a token. */
            login?: string;
        };
        BrowserSessionRequest: {
            code?: string;
        };
        CallerInfo: {
            name: string;
            tokenId: string;
            role?: string;
            expires?: string;
            keys?: components["schemas"]["KeyGrantInfo"][];
            grants: components["schemas"]["GrantInfo"][];
        };
        CanaryPreview: {
            /**
             * Format: int32
             * @description How many instances get the file, in applications that the caller may read.
             */
            count: number;
            /** Format: int32 */
            selected: number;
            /** @description The first 100, starting with the selected ones. */
            instances: components["schemas"]["CanaryPreviewEntry"][];
            /** @description The nodes whose instances are missing; absent if all nodes responded. */
            unreachable?: components["schemas"]["UnreachableNode"][];
        };
        CanaryPreviewEntry: {
            instance: components["schemas"]["InstanceInfo"];
            /** @description selected, earlier_rule, outside_percentage or no_match */
            match: string;
        };
        CancelledEvent: {
            code: string;
            detail: string;
            /** Format: int64 */
            compactedRevision?: number;
        };
        CatalogInfo: {
            name: string;
            description: string;
            owner: string;
            strict: boolean;
            /**
             * Format: int32
             * @description The number of current files that the caller may see.
             */
            files: number;
            /** @description For If-Match. */
            etag?: string | null;
        };
        CatalogRequest: {
            description?: string;
            owner?: string;
            /** @description Environments only: whether an application must be created before its first release. */
            strict?: boolean;
        };
        CatalogSettings: {
            /** @description Whether an environment must be created before its first release. */
            strict: boolean;
        };
        ChangeComment: {
            author: string;
            created: string;
            text: string;
        };
        ChangeDetails: {
            /** @description The rollout that the author requested. */
            rollout?: components["schemas"]["StartRolloutRequest"];
            /** @description The release time that the author requested. */
            releaseAt?: string;
            /** @description The rollout that starts at the time in due. */
            scheduledRollout?: components["schemas"]["StartRolloutRequest"];
            /** @description The users whose review the author requested. */
            reviewers?: string[];
            /** @description Oldest first; absent if there are none. */
            comments?: components["schemas"]["ChangeComment"][];
            /** @description The files whose edits overlap with a later write, as environment/application/overlay/file. */
            conflicts?: string[];
            /** @description True if the caller submitted it, or wrote its commits or promoted values, and so may not approve it. */
            callerIsCoauthor?: boolean;
            /** @description Present if the change is open, and sets a canary rule that exists. */
            canaryDiff?: components["schemas"]["ChangeDetailsCanaryDiff"];
            /** @description True if the author has said that the effect is intended; otherwise absent. */
            intended?: boolean;
            /** @description True if the last approval releases the change; otherwise absent. */
            releasesOnApproval?: boolean;
            /**
             * Format: int32
             * @description The approvals of the strictest application whose values it changes; absent unless it is open.
             */
            requiredApprovals?: number;
            id: string;
            state: string;
            author: string;
            message: string;
            created: string;
            approvers: string[];
            due?: string;
            note?: string;
            edits: components["schemas"]["ChangeInfoEdit"][];
            /** @description Present when one change is read. */
            digest?: string;
            /** @description True if it conflicts with a newer release; otherwise absent. */
            outdated?: boolean;
            /** @description Who has undone it; otherwise absent. */
            undoneBy?: string;
            /** @description refused, rolled-back or not-released, if an approved change was not released. The note says why. */
            failure?: string;
            /** @description True if it is REJECTED because it was closed or superseded, and not by a reviewer. The note says which. */
            closed?: boolean;
        };
        ChangeDetailsCanaryDiff: {
            keys: components["schemas"]["DiffResponseKey"][];
            /** @description The changed lines, if no key changes. */
            lines: components["schemas"]["DiffResponseLine"][];
            /**
             * Format: int32
             * @description The number of further keys or lines.
             */
            omitted: number;
        };
        ChangeInfo: {
            id: string;
            state: string;
            author: string;
            message: string;
            created: string;
            approvers: string[];
            due?: string;
            note?: string;
            edits: components["schemas"]["ChangeInfoEdit"][];
            /** @description Present when one change is read. */
            digest?: string;
            /** @description True if it conflicts with a newer release; otherwise absent. */
            outdated?: boolean;
            /** @description Who has undone it; otherwise absent. */
            undoneBy?: string;
            /** @description refused, rolled-back or not-released, if an approved change was not released. The note says why. */
            failure?: string;
            /** @description True if it is REJECTED because it was closed or superseded, and not by a reviewer. The note says which. */
            closed?: boolean;
        };
        ChangeInfoEdit: {
            application: string;
            cluster: string;
            file: string;
            delete: boolean;
            /** Format: int64 */
            base: number;
            /** Format: int64 */
            release?: number;
            /** @description Present when one change is read. */
            text?: string;
            /** @description The file settings or the canary rule that the release changes, one line for each. */
            settings?: string[];
            /** @description The name of the canary rule that the edit is for. */
            canary?: string;
        };
        ChangeList: {
            changes: components["schemas"]["ChangeInfo"][];
            /** @description The start of the next page; null on the last page. */
            before?: string | null;
        };
        ChangeRequest: {
            message?: string;
            edits?: components["schemas"]["ChangeRequestEdit"][];
            /** @description The rollout that releases the change, without files. Approvals cover it. */
            rollout?: components["schemas"]["StartRolloutRequest"];
            /** @description When to release the approved change, as in 2026-12-24T18:00:00Z. */
            releaseAt?: string;
            /** @description The users whose review is requested. Others may approve too. */
            reviewers?: string[];
            /** @description True if the effect is intended, as with a maintenance page. Approvals cover it. */
            intended?: boolean;
        };
        ChangeRequestCanary: {
            name?: string;
            /** @description The audience, without a content. When absent, all instances get the content of the existing rule. */
            rule?: components["schemas"]["GrayRuleRequest"];
        };
        ChangeRequestEdit: {
            application?: string;
            cluster?: string;
            file?: string;
            /**
             * Format: int64
             * @description The release that was edited; 0 for a new file.
             */
            base?: number;
            /** @description Without text and base64, the file is deleted. */
            text?: string;
            base64?: string;
            /** @description True to store an unmarked value in plaintext although it replaces a secret. */
            plaintext?: boolean;
            /** @description Makes the content that of a canary rule. */
            canary?: components["schemas"]["ChangeRequestCanary"];
            /** @description True if this is an undo, which apply and promote must not reverse. */
            rollback?: boolean;
            /**
             * Format: int64
             * @description The release that an undo returns to. The history marks the later writes as undone.
             */
            restores?: number;
            /** @description The keys whose values become the declared ones even if a tuning policy has set them already. */
            declares?: string[];
        };
        ChannelListResponse: {
            channels: components["schemas"]["ChannelResponse"][];
        };
        ChannelRequest: {
            type?: string;
            url?: string;
            signingKey?: string;
            events?: string[];
            applications?: string[];
            /** @description The address of the console for links, or empty for no links. The default is the address of this request. */
            consoleUrl?: string;
        };
        ChannelResponse: {
            name: string;
            type: string;
            /** @description The origin of the channel's URL. */
            destination: string;
            /** @description Whether an administrator has listed the destination. */
            permitted: boolean;
            signed: boolean;
            events: string[];
            /** @description Empty for all. */
            applications: string[];
            /** @description For If-Match. */
            etag?: string | null;
        };
        CheckResponse: {
            keys: components["schemas"]["DiffResponseKey"][];
            /** @description The changed keys that somebody else changed since the base. */
            overwrites: components["schemas"]["DiffResponseKey"][];
            unresolved: string[];
            freeze?: components["schemas"]["CheckResponseFreeze"];
            policy?: components["schemas"]["CheckResponsePolicy"];
            /**
             * Format: int64
             * @description The rollout that is changing the file.
             */
            rollout?: number;
            /** Format: int32 */
            instances: number;
            missed?: components["schemas"]["CheckResponseMissed"][];
            valid: boolean;
            /** Format: int64 */
            current: number;
            /** Format: int32 */
            approvals: number;
            problem?: components["schemas"]["CheckResponseViolation"];
        };
        CheckResponseFreeze: {
            until: string;
            reason: string;
        };
        CheckResponseMissed: {
            detail: string;
            cluster: string;
            /** Format: int64 */
            release: number;
            /** @description The content of the overlay with the changed keys. */
            base64?: string;
        };
        CheckResponsePolicy: {
            name: string;
            key: string;
            stages: components["schemas"]["CheckResponseStage"][];
        };
        CheckResponseStage: {
            /** Format: int32 */
            count?: number;
            /** Format: double */
            percent?: number;
        };
        CheckResponseViolation: {
            detail: string;
            /** Format: int32 */
            line?: number;
            /** Format: int32 */
            column?: number;
        };
        ClusterInfo: {
            clusterId: string;
            networkId: string;
            self: string;
            role: string;
            leader?: string | null;
            members: components["schemas"]["MemberInfo"][];
            alarms: string[];
            /** Format: int64 */
            term: number;
            /** Format: int64 */
            revision: number;
            /** Format: int64 */
            firstIndex: number;
            /** Format: int64 */
            lastIndex: number;
            /** Format: int64 */
            committedIndex: number;
            /** Format: int64 */
            appliedIndex: number;
            stateHash: string;
        };
        CodedWarning: {
            code: string;
            message: string;
        };
        CommentRequest: {
            /** @description Plain text of at most 4,000 characters. */
            text?: string | null;
        };
        CompactRequest: {
            /** Format: int64 */
            revision: number;
        };
        CompactResponse: {
            /** Format: int64 */
            compactedBefore: number;
        };
        CompareResponse: {
            from: string;
            to: string;
            /** Format: int32 */
            equalFiles: number;
            files: components["schemas"]["CompareResponseFile"][];
        };
        CompareResponseFile: {
            application: string;
            cluster: string;
            file: string;
            format: string;
            /** @description different, source-only, target-only, or not-compared for secrets that the caller may not read. */
            status: string;
            /** Format: int64 */
            sourceRelease: number;
            /** Format: int64 */
            targetRelease: number;
            environmentSpecific: boolean;
            keys: components["schemas"]["ComparedKey"][];
            /** @description For a text file, the lines that only the target (-) or the source (+) has. */
            lines: string[];
            /** @description The name in the source, if it is another one. */
            sourceFile?: string;
            /** @description For a file without keys, the same as kept of a key. */
            kept?: string;
        };
        ComparedKey: {
            key: string;
            profile: string;
            /** @description different, source-only, target-only, or not-compared for secrets that the caller may not read. */
            status: string;
            source?: string;
            target?: string;
            secret: boolean;
            environmentSpecific: boolean;
            /** @description Why a promotion copies it only if its keys select it: always-differed, changed-in-target, changed-in-both, names-source, history-incomplete or own-profile. */
            kept?: string;
        };
        ConfigEvent: {
            /** Format: int64 */
            revision: number;
            complete: boolean;
            files: components["schemas"]["ConfigEventEntry"][];
            removed: string[];
        };
        ConfigEventEntry: {
            file: string;
            cluster: string;
            /** Format: int64 */
            release: number;
            /** Format: int64 */
            revision: number;
            sha256: string;
            text?: string;
            maskedText?: string;
            keys?: {
                [key: string]: string;
            };
            maskedKeys?: {
                [key: string]: string;
            };
        };
        CrashInfo: {
            environment: string;
            application: string;
            location?: components["schemas"]["FileLocation"];
            /** Format: int64 */
            release?: number;
            /** Format: int32 */
            releases: number;
            /** @description The time of the release. */
            time: string;
            /** Format: int32 */
            died: number;
            /** Format: int32 */
            instances: number;
            /** @description The command that undoes the release. With a new version, it only lists the writes. */
            undo: string;
            sinceStart?: components["schemas"]["CrashInfoSinceStart"];
        };
        CrashInfoSinceStart: {
            /** @description Whether the version that died has never run well. */
            newVersion: boolean;
            /** @description Absent unless the caller may read all files of the application. */
            changes?: string;
        };
        CreatedToken: {
            /** @description The secret, which is returned only once. */
            token: string;
            id: string;
            name: string;
            role: string;
            created: string;
            expires?: string;
            keys?: components["schemas"]["KeyGrantInfo"][];
            grants?: components["schemas"]["GrantInfo"][];
            groups?: string[];
            /** @description For the token of a login: local, ldap or oidc. */
            login?: string;
            /** @description For a delegated token: who created it. */
            issuer?: string;
            /** @description Present in the list of tokens, except for logins. */
            activity?: components["schemas"]["TokenActivity"];
            /** @description For If-Match. */
            etag?: string;
        };
        DecisionActionResponse: {
            policy: string;
            /** Format: int64 */
            decision: number;
            /** Format: int32 */
            approvals?: number;
            /** Format: int32 */
            needed?: number;
            /**
             * Format: int64
             * @description 0 for none.
             */
            release?: number;
            /**
             * Format: int64
             * @description 0 for none.
             */
            rollout?: number;
        };
        DecisionExplanation: {
            /** Format: int64 */
            term: number;
            /** @description Whether a replay gives the same decision; null if none is possible. */
            replays?: boolean | null;
            /** @description The canonical record in Base64. */
            record: string;
            /** @description What a goal policy had learned; absent for other decisions. */
            model?: components["schemas"]["DecisionExplanationModel"];
            policy: string;
            /** Format: int64 */
            decision: number;
            time: string;
            /** Format: int64 */
            release?: number;
            /** Format: int64 */
            rollout?: number;
            then: components["schemas"]["DecisionInfoFollowUp"][];
            outcome: string;
            /** @description The safety check that refused; empty for none. */
            code: string;
            key: string;
            from: string;
            to: string;
            sentence: string;
            version: string;
            mode: string;
            reason: string;
            wanted: string;
            clamped: string;
            detail: string;
            /** Format: double */
            acknowledged: number;
            lastGood: string;
            tripped: string;
            passed: string[];
            evidence: {
                [key: string]: unknown;
            };
            signals: components["schemas"]["DecisionExplanationSignal"][];
        };
        DecisionExplanationModel: {
            /** Format: double */
            elasticity: number;
            curve: components["schemas"]["DecisionExplanationPoint"][];
            observations: components["schemas"]["DecisionExplanationPoint"][];
        };
        DecisionExplanationPoint: {
            /** Format: double */
            value: number;
            /** Format: double */
            metric: number;
            /** Format: double */
            throughput?: number;
        };
        DecisionExplanationReading: {
            question: string;
            /** Format: double */
            value?: number | null;
            /** Format: double */
            coverage?: number | null;
            /** Format: int32 */
            instances: number;
            missing: string;
        };
        DecisionExplanationSignal: {
            name: string;
            /** Format: double */
            value?: number | null;
            missing: string;
            inputs: components["schemas"]["DecisionExplanationReading"][];
        };
        DecisionInfoFollowUp: {
            what: string;
            time: string;
            by: string;
            sentence: string;
            /** Format: int64 */
            release?: number;
        };
        DecisionList: {
            decisions: components["schemas"]["DecisionListEntry"][];
        };
        DecisionListEntry: {
            /** Format: int32 */
            repeats?: number;
            since?: string;
            policy: string;
            /** Format: int64 */
            decision: number;
            time: string;
            /** Format: int64 */
            release?: number;
            /** Format: int64 */
            rollout?: number;
            then: components["schemas"]["DecisionInfoFollowUp"][];
            outcome: string;
            /** @description The safety check that refused; empty for none. */
            code: string;
            key: string;
            from: string;
            to: string;
            sentence: string;
        };
        DeliveryListResponse: {
            deliveries: components["schemas"]["DeliveryResponse"][];
        };
        DeliveryResponse: {
            id: string;
            time: string;
            /** @description Empty for the webhook of a rollout. */
            channel: string;
            destination: string;
            event: string;
            summary: string;
            /** @description pending, delivered or failed */
            state: string;
            /** Format: int32 */
            attempts: number;
            /** @description The cause of the last failed attempt; empty after a delivery. */
            error: string;
            /** @description Null unless a retry is scheduled. */
            nextAttempt?: string | null;
        };
        DeploymentList: {
            deployments: components["schemas"]["DeploymentListEntry"][];
            since?: string;
        };
        DeploymentListEntry: {
            time: string;
            text: string;
        };
        DeploymentRequest: {
            version: string;
        };
        DeploymentResponse: {
            version: string;
            at: string;
            since?: string;
        };
        DesiredFile: {
            path: string;
            origin?: string;
            base64?: string;
            /** Format: int64 */
            base?: number;
            settings?: components["schemas"]["DesiredSettings"];
            deleteSecrets?: string[];
            undoEmergency?: string[];
            omitSecrets?: boolean;
            selfHeal?: boolean;
        };
        DesiredSettings: {
            public?: boolean;
            owner?: string;
            tags?: string[];
            schema?: string;
            format?: string;
            environmentKeys?: string[];
        };
        Destinations: {
            destinations?: string[];
        };
        DiffResponse: {
            /** Format: int64 */
            from: number;
            /** Format: int64 */
            to: number;
            lines: components["schemas"]["DiffResponseLine"][];
            keys: components["schemas"]["DiffResponseKey"][];
            keysLeftOut?: boolean;
        };
        DiffResponseKey: {
            key: string;
            before?: string;
            after?: string;
            profile?: string;
        };
        DiffResponseLine: {
            kind: string;
            /** Format: int32 */
            before?: number;
            /** Format: int32 */
            after?: number;
            text: string;
        };
        DirectiveEvent: {
            kind: string;
            /** Format: int64 */
            rollout: number;
            /** Format: int64 */
            step: number;
            /** @description With PREPARE, the change to check. */
            update?: null | components["schemas"]["ConfigEvent"];
        };
        DraftDiffResponse: {
            keys: components["schemas"]["DiffResponseKey"][];
        };
        DraftRequest: {
            text?: string;
            base64?: string;
            /** @description Overrides the format of the file. */
            format?: string;
            edits?: components["schemas"]["DraftRequestEdit"][];
        };
        DraftRequestEdit: {
            key?: string;
            value?: string;
            remove?: boolean;
            /** @description string, number, boolean, null, date or list. Defaults to the type of the old value. */
            type?: string;
            profile?: string;
        };
        DraftResponse: {
            format: string;
            text?: string;
            /** @description Present if the content is not UTF-8. */
            base64?: string;
            keys: components["schemas"]["DraftResponseKey"][];
        };
        DraftResponseKey: {
            key: string;
            /** @description The mask for a secret. */
            value: string;
            type: string;
            secret: boolean;
            /** @description True for a secret without a value; otherwise absent. */
            unset?: boolean;
            comment: string;
            profile: string;
            /** Format: int32 */
            line: number;
            /** Format: int32 */
            column: number;
            /** Format: int32 */
            endLine: number;
            /** Format: int32 */
            endColumn: number;
        };
        DriftRequest: {
            from?: string | null;
            files: components["schemas"]["DesiredFile"][];
        };
        DriftResponse: {
            files: components["schemas"]["FileDrift"][];
            codedWarnings?: components["schemas"]["CodedWarning"][];
            notes?: string[];
            kept?: {
                [key: string]: string[];
            };
            overwritten?: {
                [key: string]: string[];
            };
            onlyRecorded?: string[];
            stopped?: string[];
        };
        DryRunRequest: {
            from?: string | null;
            release: boolean;
            changes: components["schemas"]["DesiredFile"][][];
        };
        DryRunResponse: {
            changes: components["schemas"]["ValidChange"][];
            problems: components["schemas"]["FileProblem"][];
            conditions?: string[];
            codedWarnings?: components["schemas"]["CodedWarning"][];
        };
        EffectiveResponse: {
            /** Format: int64 */
            revision: number;
            files: components["schemas"]["EffectiveResponseEntry"][];
            /** @description Only with render=true. */
            templates?: components["schemas"]["EffectiveResponseTemplate"][];
        };
        EffectiveResponseEntry: {
            file: string;
            cluster: string;
            /** Format: int64 */
            release: number;
            gray: boolean;
            sha256: string;
            keys: components["schemas"]["EffectiveResponseKey"][];
        };
        EffectiveResponseKey: {
            key: string;
            value?: string;
            maskedValue?: string;
            layer: string;
            declared?: string;
            tunedBy?: string;
            unresolved?: string[];
        };
        EffectiveResponseTemplate: {
            file: string;
            text?: string;
            error?: string;
        };
        EndEvent: {
            code: string;
            message: string;
        };
        EnvironmentList: {
            /** Format: int64 */
            revision: number;
            environments: string[];
        };
        EnvironmentSettingsRequest: {
            /** Format: int32 */
            approvals?: number;
            freezes?: components["schemas"]["EnvironmentSettingsRequestFreeze"][];
            /** Format: int32 */
            keepReleases?: number;
            /** Format: int32 */
            keepDays?: number;
            tuning?: components["schemas"]["EnvironmentSettingsRequestTuning"];
            restart?: boolean;
            /** @description checked or immediate; absent for the default, checked. */
            strategy?: string;
            /** Format: int32 */
            voteSeconds?: number;
            /** @description The tuning policies, as application/name, that may turn their flag off past approvals and freezes. */
            emergencyPolicies?: string[];
            /** @description The approvals of the applications that need another number. Absent to keep them. */
            applicationApprovals?: {
                [key: string]: number;
            };
            /**
             * Format: int32
             * @description The bake time, 180 to 3600, or 0 for none. Absent to keep it.
             */
            bakeSeconds?: number;
            /** @description Whether Attune undoes a write after which an application is clearly worse. Absent to keep it. */
            bakeUndo?: boolean;
            /** @description Whether writes go through a canary, and their bake time undoes harm. Absent to keep it. */
            protect?: boolean;
            /** @description The patterns of the keys that need no test in a protected environment, by application, or * for all applications. Absent to keep them. */
            untestedKeys?: {
                [key: string]: string[];
            };
            /** @description The alerts and queries that count in the protection. Absent to keep them. */
            guards?: components["schemas"]["GuardSetting"][];
        };
        EnvironmentSettingsRequestFreeze: {
            from?: string;
            to?: string;
            reason?: string;
        };
        EnvironmentSettingsRequestTuning: {
            /** Format: int32 */
            changesPerHour?: number;
            /** Format: int32 */
            applicationChangesPerHour?: number;
            /** Format: int32 */
            changesInProgress?: number;
        };
        EnvironmentSettingsResponse: {
            /** Format: int32 */
            approvals: number;
            freezes: components["schemas"]["EnvironmentSettingsResponseFreeze"][];
            /** Format: int32 */
            keepReleases: number;
            /** Format: int32 */
            keepDays: number;
            /** @description Absent while all budgets have their defaults. */
            tuning?: components["schemas"]["EnvironmentSettingsResponseTuning"];
            /** @description True if rollouts restart instances by default; otherwise absent. */
            restart?: boolean;
            /** @description Absent for the default, checked. */
            strategy?: string;
            /**
             * Format: int32
             * @description Absent for the default, 2.
             */
            voteSeconds?: number;
            /** @description The tuning policies, as application/name, that may turn their flag off past approvals and freezes. */
            emergencyPolicies?: string[];
            /** @description The approvals of the applications that need another number. */
            applicationApprovals?: {
                [key: string]: number;
            };
            /**
             * Format: int32
             * @description The bake time; 0 if it is off. Absent for the default, 300.
             */
            bakeSeconds?: number;
            /** @description True if Attune undoes a write after which an application is clearly worse; otherwise absent. */
            bakeUndo?: boolean;
            /** @description True if writes go through a canary, and their bake time undoes harm; otherwise absent. */
            protect?: boolean;
            /** @description The patterns of the keys that need no test in a protected environment, by application, or * for all applications. */
            untestedKeys?: {
                [key: string]: string[];
            };
            /** @description The alerts and queries that count in the protection. */
            guards?: components["schemas"]["GuardSetting"][];
        };
        EnvironmentSettingsResponseFreeze: {
            from: string;
            to: string;
            reason: string;
        };
        EnvironmentSettingsResponseTuning: {
            /** Format: int32 */
            changesPerHour: number;
            /** Format: int32 */
            applicationChangesPerHour: number;
            /** Format: int32 */
            changesInProgress: number;
        };
        EnvironmentSummary: {
            /** Format: int64 */
            revision: number;
            /** @description The file of each application that changed last. */
            newest: components["schemas"]["FileNamePageEntry"][];
            /** @description The files that have canary rules. */
            canaries: components["schemas"]["EnvironmentSummaryCanary"][];
        };
        EnvironmentSummaryCanary: {
            application: string;
            cluster: string;
            file: string;
            rules: string[];
        };
        ErasureSummary: {
            name: string;
            /** Format: int32 */
            files: number;
            /** Format: int32 */
            releases: number;
            /** Format: int32 */
            changes: number;
            /** Format: int32 */
            rollouts: number;
            /**
             * Format: int32
             * @description The number of internal keys.
             */
            keys: number;
            /** @description The settings and channels of the environment that lose the application. */
            rules: string[];
            /** @description The tokens, users, groups and trust rules with a pattern that selects the name. They stay. */
            grantHolders: string[];
            /** @description The grants that name exactly this environment or application, each after its holder. */
            removedGrants?: string[] | null;
            /** @description The current files of other applications that keep a value through a reference. */
            referrers: string[];
        };
        ExposedReleases: {
            keys: string[];
            /** @description Oldest first. */
            releases: number[];
            /** @description The open change requests that have one too. A purge leaves their contents. */
            openChanges: string[];
            /** @description The other files that have one of the values. Only with copies=true, and absent if there are none. */
            copies?: components["schemas"]["ExposedReleasesCopy"][];
            /** @description The rejected change requests that have one. Only with copies=true, and absent if there are none. */
            rejectedChanges?: string[];
        };
        ExposedReleasesCopy: {
            file: string;
            releases: number[];
            /** @description Whether instances get one of them. */
            current: boolean;
            reference: boolean;
        };
        FacadeList: {
            /** @description Their names, as in --facade. */
            facades: string[];
        };
        FileDrift: {
            path: string;
            /** @description SAME, NEW, CHANGED, DELETED, RELEASING or REFUSED. */
            state: string;
            /** Format: int64 */
            base: number;
            settingsChanged: boolean;
            source: string;
            before?: string;
            after?: string;
            problem?: string;
            warnings?: string[];
            rollouts?: components["schemas"]["SourceRollout"][];
        };
        FileList: {
            /** Format: int64 */
            revision: number;
            files: components["schemas"]["FileListEntry"][];
        };
        FileListEntry: {
            /** Format: int64 */
            release: number;
            /** Format: int64 */
            revision: number;
            author: string;
            time: string;
            sha256: string;
            environment: string;
            application: string;
            cluster: string;
            file: string;
        };
        FileLocation: {
            environment: string;
            application: string;
            cluster: string;
            file: string;
        };
        FileNamePage: {
            /** Format: int64 */
            revision: number;
            files: components["schemas"]["FileNamePageEntry"][];
            /** @description The start of the next page; null on the last page. */
            after?: string | null;
        };
        FileNamePageEntry: {
            application: string;
            cluster: string;
            file: string;
            /** Format: int64 */
            release: number;
            time: string;
        };
        FileProblem: {
            path: string;
            problem: string;
            /** @description The error code with which the server refuses the file. */
            code?: string;
        };
        FileResponse: {
            current: boolean;
            format: string;
            /** @description Absent with brief=true. */
            text?: string;
            /** @description The content of a binary file, whose text is empty. */
            base64?: string;
            /** @description Absent if the format has no keys. */
            keys?: {
                [key: string]: string;
            };
            /** @description The keys whose secrets the caller may not read. */
            maskedKeys?: {
                [key: string]: string;
            };
            /** @description With secrets=mask, the keys that contain a secret. */
            secretKeys?: string[];
            environment: string;
            application: string;
            cluster: string;
            file: string;
            /** Format: int64 */
            release: number;
            kind: string;
            author: string;
            message: string;
            time: string;
            /** Format: int64 */
            revision: number;
            /**
             * Format: int64
             * @description Null for the first release.
             */
            parent?: number | null;
            sha256: string;
            md5: string;
            /** Format: int32 */
            size: number;
        };
        FileRollbackPlan: {
            /** @description Why it takes an approval or an emergency; absent if it does not. */
            restriction?: string;
        };
        FileSettingsRequest: {
            public?: boolean;
            owner?: string;
            tags?: string[];
            schema?: string;
            format?: string;
            environmentKeys?: string[];
        };
        FileSettingsResponse: {
            public: boolean;
            owner: string;
            tags: string[];
            schema: string;
            /** @description Absent if the suffix selects the format. */
            format?: string;
            /** @description Patterns of the keys that a promotion leaves alone. */
            environmentKeys?: string[];
        };
        FileSource: {
            /** @description The source that applies the file; absent for none. */
            source?: string;
            /** @description The path of the file in that source. */
            origin?: string;
            /** @description The keys with an emergency release that apply and promote do not undo. */
            emergencyKeys: string[];
            /** @description The undone keys, whose values apply and promote do not release again. */
            rollbackKeys?: string[];
        };
        FlagDraftRequest: {
            text?: string;
            base64?: string;
            edits?: components["schemas"]["FlagDraftRequestEdit"][];
        };
        FlagDraftRequestEdit: {
            flag?: string;
            /** @description create, describe, on, off, percent, rules, default or remove */
            action?: string;
            /** @description For default; for on, off and percent if the flag leaves a choice. */
            variant?: string;
            /** @description The description for create and describe, a number for percent, or the JSON of the rules. */
            value?: string;
            /** @description For create: names that are their own values. Without any, the flag is boolean. */
            variants?: string[];
        };
        FlagDraftResponse: {
            text: string;
            /** @description Present if the content is not UTF-8. */
            base64?: string;
            /** @description Absent if the content is not in flagd's format. */
            flags?: components["schemas"]["FlagDraftResponseFlag"][];
        };
        FlagDraftResponseFlag: {
            name: string;
            description: string;
            variants: string[];
            defaultVariant: string;
            offVariant?: string;
            /** @description on; off, if its rules give everybody the off variant; suspended, if it was switched off and has kept its rules; or disabled */
            state: string;
            /** @description A line for each rule, and a last one for all other users. */
            serves: string[];
            /** @description The shares of the users who are assigned at random while it is on. */
            shares: components["schemas"]["FlagDraftResponseShare"][];
            /** @description The rules that apply while it is on, as they are written. */
            rules: string;
            /** @description The whole flag as it is written. */
            definition: string;
        };
        FlagDraftResponseShare: {
            variant: string;
            /** Format: double */
            share: number;
        };
        FlagPreviewRequest: {
            /** @description The content of flags.json. */
            text?: string;
            flag?: string;
            /** @description The user's attributes, as the text of a JSON object. */
            context?: string;
            /** @description current (default) or legacy */
            bucketing?: string;
        };
        FlagPreviewResponse: {
            /** @description An OpenFeature resolution reason. */
            reason: string;
            /** @description Absent if the application's own default applies. */
            variant?: string;
            /** @description The variant's value, as JSON text. */
            value?: string;
        };
        FlagUsageResponse: {
            /** @description The flags that applications have evaluated in the last 30 days, by name and application. */
            uses: components["schemas"]["FlagUsageResponseUse"][];
            /** @description The flags that applications have asked for, and that did not exist. */
            missing: components["schemas"]["FlagUsageResponseUse"][];
            /** @description The work of the users whom a flag assigns at random, for its newest definition in each application. */
            comparisons: components["schemas"]["FlagUsageResponseComparison"][];
            /** @description The newest harmful variant of each flag, for a day. */
            findings: components["schemas"]["FlagUsageResponseFinding"][];
            /** @description The flags that a rollout is changing, so that some instances have another version. */
            pending: components["schemas"]["FlagUsageResponsePending"][];
        };
        FlagUsageResponseComparison: {
            flag: string;
            application: string;
            since: string;
            variants: components["schemas"]["FlagUsageResponseVariant"][];
        };
        FlagUsageResponseFinding: {
            flag: string;
            variant: string;
            application: string;
            time: string;
            takenBack: boolean;
            /** @description The harm, and what Attune did or advises, in sentences. */
            message: string;
        };
        FlagUsageResponsePending: {
            flag: string;
            serves: string;
            /** Format: int64 */
            rollout: number;
        };
        FlagUsageResponseUse: {
            flag: string;
            application: string;
            /** @description Accurate to a minute, or to an hour after a change of the leader. */
            lastUsed: string;
        };
        FlagUsageResponseVariant: {
            name: string;
            /** Format: int64 */
            work: number;
            /** Format: int64 */
            failures: number;
            /**
             * Format: double
             * @description The mean duration of the work that did not fail.
             */
            meanMillis?: number;
            /**
             * Format: int32
             * @description The recent users that the verdict is based on; at most 512.
             */
            users: number;
            /**
             * Format: int32
             * @description Those of them who had a failure.
             */
            failingUsers: number;
            /** @description worse, no-harm-seen or too-few-users */
            verdict: string;
        };
        GrantInfo: {
            environment: string;
            application: string;
            file: string;
            verbs: string[];
        };
        GrantRequest: {
            environment?: string;
            application?: string;
            file?: string;
            verbs?: string[];
        };
        GrantedLease: {
            id: string;
            /** Format: int64 */
            ttlMillis: number;
        };
        GrayRuleList: {
            /** Format: int64 */
            stable: number;
            rules: components["schemas"]["GrayRuleListEntry"][];
        };
        GrayRuleListEntry: {
            name: string;
            /** Format: int64 */
            release: number;
            applications: string[];
            addresses: string[];
            labels: {
                [key: string]: string;
            };
            /** Format: double */
            percent: number;
        };
        GrayRuleRequest: {
            /** @description Without text and base64, only the audience changes. */
            text?: string;
            applications?: string[];
            /** @description IP addresses or networks, such as 10.0.0.0/8. */
            addresses?: string[];
            labels?: {
                [key: string]: string;
            };
            /** Format: double */
            percent?: number;
            /** Format: int32 */
            position?: number;
            /** @description Content that is not UTF-8, in place of text. */
            base64?: string;
            /** @description 16 hex digits that decide which instances a new rule's percentage selects; random when absent. */
            salt?: string;
        };
        GroupList: {
            groups: components["schemas"]["GroupListEntry"][];
        };
        GroupListEntry: {
            name: string;
            keys?: components["schemas"]["KeyGrantInfo"][];
            grants: components["schemas"]["GrantInfo"][];
            /** @description Such as user ann, token ID NAME or trust rule NAME. */
            members?: string[];
            /** @description For If-Match. */
            etag?: string;
        };
        GroupRequest: {
            grants?: components["schemas"]["GrantRequest"][];
            keys?: components["schemas"]["KeyGrantRequest"][];
        };
        GuardReadiness: {
            /** @description Why the rollout would be refused; absent if the guards are ready. */
            problem?: string;
        };
        GuardSetting: {
            /** @description Absent for all applications. */
            application?: string;
            name?: string;
            alert?: string;
            /** @description Without a limit, it fires by returning a series. */
            promql?: string;
            /** Format: double */
            limit?: number;
            /** @description up or down: the side of the limit that fires. Absent for up. */
            worse?: string;
        };
        HarmList: {
            findings: components["schemas"]["HarmListEntry"][];
        };
        HarmListEntry: {
            application: string;
            /** @description worse; undone, until it recovers; or not-recovered, two minutes after an undo */
            state: string;
            /** @description When the harm was found. */
            since: string;
            /** @description The figures before and after. */
            figures: string;
            /** @description dies, unready, fails, rejects, abandoned, redirects, silent, slows, new-error, multiplies or guard */
            kind: string;
            /** @description The work that is harmed, and that the chart counts: messages, calls, queries, runs, operations or outgoing; absent for HTTP requests. */
            work?: string;
            /** @description Such as why the write was not undone automatically. */
            remark?: string;
            /** @description The write or the tuning steps that are blamed, oldest first. */
            writes: components["schemas"]["HarmListSuspect"][];
            /** @description The other recent writes, and former suspects that were cleared, oldest first. */
            others: components["schemas"]["HarmListSuspect"][];
            /** @description The application's totals in each metric step, until the state last changed. */
            chart: components["schemas"]["HarmListPoint"][];
        };
        HarmListPoint: {
            /** @description The end of the step. */
            time: string;
            /** Format: int64 */
            succeeded: number;
            /**
             * Format: int64
             * @description 5xx responses, or other work that failed.
             */
            failed: number;
            /**
             * Format: int64
             * @description Redirects, 4xx responses and abandoned requests.
             */
            other: number;
            /**
             * Format: double
             * @description Absent without a successful request.
             */
            meanMillis?: number;
            /** Format: int64 */
            errorLines: number;
        };
        HarmListSuspect: {
            /**
             * Format: int64
             * @description Identifies the write, as for an undo.
             */
            revision: number;
            time: string;
            author: string;
            /** @description The first of the changed keys, or the names of files without keys. */
            keys: string[];
            /** Format: int32 */
            moreKeys?: number;
            /** @description The command that undoes it; absent for a restart. */
            undo?: string;
            /** @description Whether the undo route accepts it, which it does not for a canary rule or a restart. */
            undoable: boolean;
            undoneBy?: string;
            /** @description The command that brings it back, if it was undone automatically. */
            repeat?: string;
            /** @description Whether it was probably not the cause, because the harm outlasted its undo. */
            cleared: boolean;
        };
        HistoryPage: {
            writes: components["schemas"]["HistoryPageWrite"][];
            /**
             * Format: int64
             * @description The start of the next page; absent on the last page. Other pages can be empty too.
             */
            before?: number;
            /** @description Present if the retention of the audit log has removed a part of the period: the time of its oldest record. */
            retainedSince?: string;
            /** @description The imported files whose writes are missing, because the caller may not read them. */
            unreadable?: string[];
        };
        HistoryPageFile: {
            application: string;
            cluster: string;
            file: string;
            /** @description release, rollback, tuning, delete, canary-set, canary-change, canary-drop, canary-release, or restart of the application */
            action: string;
            /** Format: int64 */
            release?: number;
            rule?: string;
            /** @description The changed keys, with secrets masked and long values shortened. Refused values are not stored. Absent if a release is not retained. */
            keys?: components["schemas"]["DiffResponseKey"][];
            /**
             * Format: int32
             * @description The number of further changed keys.
             */
            moreKeys?: number;
        };
        HistoryPageUndo: {
            by: string;
            time: string;
            /** Format: int64 */
            revision: number;
        };
        HistoryPageWrite: {
            /**
             * Format: int64
             * @description Identifies the write, as for an undo.
             */
            revision: number;
            time: string;
            author: string;
            message: string;
            files: components["schemas"]["HistoryPageFile"][];
            /**
             * Format: int32
             * @description The number of further files.
             */
            moreFiles?: number;
            /** @description Present if the write was released, and has been undone since. */
            undone?: components["schemas"]["HistoryPageUndo"];
            /** @description The results of its bake time, for the first 200 applications that use it and report metrics or logs, the worse ones first. Absent for none. */
            bake?: components["schemas"]["BakeInfo"][];
            change?: string;
            approvers?: string[];
            /** @description Who released the change request, unless that was its author. */
            releasedBy?: string;
            /** Format: int64 */
            rollout?: number;
            emergency?: boolean;
            /** @description True if its author has said that the effect is intended; otherwise absent. */
            intended?: boolean;
            /** @description The checks that it had to get: canary or stages (the vote and a test); unprotected, listed-keys, intended, undo, emergency, flag-off, incident or cannot-wait (only the vote); or immediate or forced (none). Absent for a restart, and for writes of earlier versions. */
            checks?: string;
            /**
             * Format: int32
             * @description The number of tuning steps, if there are several.
             */
            steps?: number;
            /** @description The time of the first of these steps. */
            since?: string;
            /** @description released, refused, rolled-back or in-progress; for a restart, completed, failed or in-progress */
            outcome: string;
            /** @description True if a test or a person has ended it before it reached all instances; otherwise absent. */
            stopped?: boolean;
            /** @description When its rollout ended. */
            ended?: string;
            reason?: string;
            /** @description What the instances reported at that time; absent if none was asked. */
            delivery?: string;
            /** @description The other applications whose instances got it through an import. */
            importers?: string[];
            /** @description True if further importers may have got it, whose names are not stored; otherwise absent. */
            moreImporters?: boolean;
            /** @description Its tests on canaries, oldest first. Absent for none. */
            tests?: components["schemas"]["WriteTest"][];
            /** @description Present if it was stopped after it was stored. */
            stop?: components["schemas"]["WriteStop"];
        };
        HistorySettingsRequest: {
            /** Format: int64 */
            keepMinutes?: number;
            /** Format: int64 */
            keepRevisions?: number;
        };
        HistorySettingsResponse: {
            /** Format: int64 */
            keepMinutes: number;
            /** Format: int64 */
            keepRevisions: number;
        };
        ImpactResponse: {
            instances: components["schemas"]["InstanceInfo"][];
            /** Format: int32 */
            count: number;
            /** @description The nodes whose instances are missing; absent if all nodes responded. */
            unreachable?: components["schemas"]["UnreachableNode"][];
        };
        ImportCheckRequest: {
            /** @description The environment that the files were exported from; this one if absent. */
            from?: string;
            files?: components["schemas"]["ImportCheckRequestEntry"][];
            /** @description Leaves out the values of another environment's secrets. They keep the values of this one, or are empty. */
            omitSecrets?: boolean;
        };
        ImportCheckRequestEntry: {
            application?: string;
            cluster?: string;
            file?: string;
            base64?: string;
            /** @description Patterns of the keys that are not taken from another environment. */
            environmentKeys?: string[];
            /** @description The format that the import declares; the stored one if absent. */
            format?: string;
        };
        ImportCheckResponse: {
            files: components["schemas"]["ImportCheckResponseEntry"][];
        };
        ImportCheckResponseEntry: {
            application: string;
            cluster: string;
            file: string;
            /**
             * Format: int64
             * @description The current release; 0 for a new file.
             */
            base: number;
            /** @description The content, if its secrets were encrypted again or tuned values were kept. */
            base64?: string;
            /** @description new, changed, same or refused */
            state: string;
            problem?: string;
            tuned?: components["schemas"]["TunedValue"][];
            settings: components["schemas"]["FileSettingsResponse"];
            /** @description The secrets that are left empty. */
            unsetSecrets?: string[];
        };
        InstanceInfo: {
            id: string;
            application: string;
            cluster: string;
            dataCentre: string;
            ip: string;
            node: string;
            /** @description Whether it only listens and reports nothing. */
            follower: boolean;
            connected: string;
            labels: {
                [key: string]: string;
            };
        };
        InstanceList: {
            instances: components["schemas"]["InstanceStatus"][];
            /** @description The start of the next page; absent on the last page. */
            after?: string;
            /** @description The nodes whose instances are missing; absent if all nodes responded. */
            unreachable?: components["schemas"]["UnreachableNode"][];
            /** @description The latest failed start of each application within 24 hours. */
            startFailures?: components["schemas"]["StartFailureInfo"][];
            crashes?: components["schemas"]["CrashInfo"][];
        };
        InstanceSearchResponse: {
            /** Format: int32 */
            count: number;
            counts: components["schemas"]["InstanceSearchResponseCount"][];
            instances: components["schemas"]["InstanceStatus"][];
            /** @description The start of the next page; null on the last page. */
            after?: string | null;
            /** @description The nodes whose instances are missing; absent if all nodes responded. */
            unreachable?: components["schemas"]["UnreachableNode"][];
            /** @description The latest failed start of each application within 24 hours. */
            startFailures?: components["schemas"]["StartFailureInfo"][];
            crashes?: components["schemas"]["CrashInfo"][];
        };
        InstanceSearchResponseCount: {
            application: string;
            file: string;
            /** Format: int64 */
            release: number;
            state: string;
            /** Format: int32 */
            instances: number;
        };
        InstanceStatus: {
            files: components["schemas"]["InstanceStatusFileState"][];
            id: string;
            application: string;
            cluster: string;
            dataCentre: string;
            ip: string;
            node: string;
            /** @description Whether it only listens and reports nothing. */
            follower: boolean;
            connected: string;
            labels: {
                [key: string]: string;
            };
        };
        InstanceStatusFileState: {
            file: string;
            /** Format: int64 */
            offered?: number;
            /** Format: int64 */
            release: number;
            /** @description offered, applied or rejected */
            state: string;
            reason?: string;
            /**
             * Format: int64
             * @description The release in use instead of a rejected one.
             */
            running?: number;
            /** @description Absent if the instance reports no key statuses. */
            keys?: components["schemas"]["InstanceStatusKey"][];
            /** Format: int32 */
            keysOmitted?: number;
        };
        InstanceStatusKey: {
            key: string;
            /** @description live, restart_required, overridden, not_read, failed or unknown */
            effect: string;
            detail: string;
        };
        KeyEditsRequest: {
            /** @description Applied in this order; at most 100. */
            edits?: components["schemas"]["DraftRequestEdit"][] | null;
        };
        KeyGrantInfo: {
            prefix: string;
            write: boolean;
        };
        KeyGrantRequest: {
            /** @description Required; empty for all keys. */
            prefix?: string;
            write?: boolean;
        };
        KeyTimeline: {
            entries: components["schemas"]["KeyTimelineEntry"][];
        };
        KeyTimelineEntry: {
            time: string;
            what: string;
            by: string;
            text: string;
            /** Format: int64 */
            number: number;
            /** @description Absent if the value did not change or was removed. */
            value?: string;
            /** @description True if the key was removed or its file was deleted; otherwise absent. */
            removed?: boolean;
            /** @description The outcome of its write, as in the history. Absent for a decision or a gap. */
            outcome?: string;
            /** @description True if a test or a person has ended its write; otherwise absent. */
            stopped?: boolean;
        };
        KillSwitchList: {
            off: components["schemas"]["OverrideEntry"][];
        };
        KvChangeEvent: {
            /** Format: int64 */
            revision: number;
            events: components["schemas"]["KvChangeEventEntry"][];
        };
        KvChangeEventEntry: {
            /** @description put or delete */
            type: string;
            previous?: components["schemas"]["KvEntry"];
            key?: string;
            keyBase64?: string;
            value?: string;
            valueBase64?: string;
            /** Format: int64 */
            createRevision: number;
            /** Format: int64 */
            modRevision: number;
            /** Format: int64 */
            version: number;
            leaseId: string;
        };
        KvDeleteResponse: {
            /** Format: int64 */
            revision: number;
            /** Format: int64 */
            deleted: number;
        };
        KvEntry: {
            key?: string;
            keyBase64?: string;
            value?: string;
            valueBase64?: string;
            /** Format: int64 */
            createRevision: number;
            /** Format: int64 */
            modRevision: number;
            /** Format: int64 */
            version: number;
            leaseId: string;
        };
        KvPutResponse: {
            /** Format: int64 */
            revision: number;
        };
        KvRange: {
            keys: components["schemas"]["KvEntry"][];
            more: boolean;
            /** Format: int64 */
            count: number;
        };
        KvRangeResponse: {
            /** Format: int64 */
            revision: number;
            keys: components["schemas"]["KvEntry"][];
            more: boolean;
            /** Format: int64 */
            count: number;
        };
        LeaseInfo: {
            id: string;
            /** Format: int64 */
            ttlMillis: number;
            /** Format: int64 */
            remainingMillis: number;
            keys: components["schemas"]["LeaseInfoKey"][];
        };
        LeaseInfoKey: {
            key?: string;
            keyBase64?: string;
        };
        LeaseList: {
            leases: string[];
        };
        LeaseRenewal: {
            /** Format: int64 */
            ttlMillis: number;
        };
        LeaseRequest: {
            /** Format: int64 */
            ttlMillis: number;
        };
        LogLinesReceipt: {
            /** Format: int64 */
            accepted: number;
            /** Format: int64 */
            refused: number;
            why?: string;
        };
        LogTemplateList: {
            templates: components["schemas"]["LogTemplateListEntry"][];
            since?: string;
        };
        LogTemplateListEntry: {
            id: string;
            level: string;
            /** Format: int64 */
            lines: number;
            first: string;
            template: string;
            examples: string[];
        };
        LoginProvider: {
            /** @description The OpenID Connect provider; absent if none is configured. */
            provider?: string;
            /** @description Whether there are local users or an LDAP server. */
            passwords: boolean;
        };
        LoginRequest: {
            redirectUri?: string;
            code?: string;
            verifier?: string;
        };
        LoginResponse: {
            name: string;
            role: string;
            expires: string;
            token: string;
        };
        LoginStart: {
            url: string;
            state: string;
            verifier: string;
        };
        ManagedPath: {
            path: string;
            origin: string;
        };
        ManualInfo: {
            /** @description Ends with a slash. Absent if the node has no --manual-url. */
            url?: string;
        };
        MaskedDraft: {
            /** @description Only to be shown: each such value is replaced by an invalid ciphertext. Absent if the content has none. */
            text?: string;
        };
        MemberInfo: {
            id: string;
            /** @description voter, learner or witness */
            kind: string;
            leader: boolean;
            peerAddress?: string;
            apiAddress?: string;
            dataCenter?: string;
            /** @description True for a learner that is a read replica. */
            readReplica?: boolean;
            /** @description True for a member that an administrator has drained. */
            drained?: boolean;
        };
        MemberList: {
            members: components["schemas"]["MemberReport"][];
        };
        MemberReport: {
            id: string;
            /** @description voter, learner or witness */
            kind: string;
            leader: boolean;
            peerAddress?: string;
            apiAddress?: string;
            dataCenter?: string;
            /** @description True for a learner that is a read replica. */
            readReplica?: boolean;
            /** @description True for a member that an administrator has drained. */
            drained?: boolean;
            /** Format: int64 */
            behind?: number;
            /** Format: int64 */
            appliedIndex?: number;
            /** Format: int64 */
            revision?: number;
            stateHash?: string;
            /** Format: int64 */
            diskFreeBytes?: number;
            /** Format: int64 */
            diskBytes?: number;
            /** @description True while the member refuses writes for lack of disk space. */
            diskFull?: boolean;
            version?: string;
            /** Format: int32 */
            instances?: number;
            clock?: string;
            certificateExpires?: string;
            /** @description Why the member does not serve. */
            notReady?: string;
            /** @description The fingerprints of its encryption keys. */
            secretKeys?: string[];
            /**
             * Format: int32
             * @description The hosts whose clients refuse this restored cluster.
             */
            refusingHosts?: number;
            /**
             * Format: int32
             * @description The size of the key index, as a percentage of its limit.
             */
            indexPercent?: number;
            /** @description The shares of the memory budget that were full in the last 5 minutes. */
            fullMemoryShares?: string[];
            /** @description The encryption keys that current releases need and the member lacks. */
            missingSecretKeys?: string[];
            /** @description Why a restart of the member would not load its encryption keys. */
            secretKeyFileProblem?: string;
            backups?: components["schemas"]["MemberReportBackups"];
        };
        MemberReportBackups: {
            /** Format: int64 */
            everyMillis: number;
            newest?: string;
            problem?: string;
        };
        MergedConfigEvent: {
            /** Format: int64 */
            revision: number;
            keys: {
                [key: string]: string;
            };
            maskedKeys?: {
                [key: string]: string;
            };
        };
        MetricList: {
            kept: components["schemas"]["MetricListEntry"][];
            /** @description The metrics without a history. */
            discovered: components["schemas"]["MetricListEntry"][];
            /** Format: int32 */
            series: number;
            /** @description The number of samples by outcome. */
            taken: {
                [key: string]: number;
            };
            /** Format: int64 */
            linesNotMined: number;
            /** Format: int32 */
            instances: number;
            since?: string;
        };
        MetricListEntry: {
            metric: string;
            /** Format: int32 */
            series: number;
            /** Format: int32 */
            instances: number;
            kind?: string;
            last?: string;
            labels: string[];
        };
        Notice: {
            /** @description file, change, rollout, instances, settings or decision */
            what: string;
            environment: string;
            application?: string;
            cluster?: string;
            file?: string;
            /** Format: int64 */
            release?: number;
            id?: string;
            policy?: string;
            /** Format: int64 */
            number?: number;
        };
        NoticeEvent: {
            /** Format: int64 */
            revision: number;
            notices: components["schemas"]["Notice"][];
        };
        OpenedSession: {
            expires: string;
        };
        OtlpFailure: {
            /**
             * Format: int32
             * @description The gRPC status code.
             */
            code: number;
            message: string;
        };
        OtlpReceipt: {
            partialSuccess?: components["schemas"]["OtlpReceiptPartialSuccess"];
        };
        OtlpReceiptPartialSuccess: {
            rejectedDataPoints?: string;
            rejectedLogRecords?: string;
            errorMessage: string;
        };
        OutcomeResponse: {
            /** Format: int64 */
            release: number;
            /** Format: int32 */
            instances: number;
            /** Format: int32 */
            applied: number;
            /** Format: int32 */
            rejected: number;
            reasons: string[];
            /**
             * Format: int32
             * @description The instances that report no key statuses.
             */
            keysUnknown: number;
            keys: components["schemas"]["OutcomeResponseKey"][];
            /** @description The keys of earlier releases that are still not live. */
            earlierKeys?: components["schemas"]["OutcomeResponseKey"][];
            /** @description The nodes whose instances are missing; absent if all nodes responded. */
            unreachable?: components["schemas"]["UnreachableNode"][];
        };
        OutcomeResponseKey: {
            key: string;
            effect: string;
            /** Format: int32 */
            instances: number;
            detail: string;
        };
        OverrideEntry: {
            at: string;
            by: string;
            since: string;
            why: string;
            until?: string;
        };
        OverrideInfo: {
            by: string;
            since: string;
            why: string;
            until?: string;
        };
        OverviewResponse: {
            /** @description healthy, alarms or no-leader */
            cluster: string;
            environments: components["schemas"]["OverviewResponseEnvironment"][];
            rollouts: components["schemas"]["RolloutInfo"][];
            changes: components["schemas"]["OverviewResponseOpenChange"][];
            policies: components["schemas"]["PolicyInfo"][];
            rejections: components["schemas"]["OverviewResponseRejectedRelease"][];
            latest: components["schemas"]["RolloutInfo"][];
            crashes: components["schemas"]["CrashInfo"][];
            unsetSecrets: components["schemas"]["OverviewResponseUnsetSecret"][];
            /** @description What these lists lack, in sentences. */
            gaps: string[];
        };
        OverviewResponseEnvironment: {
            name: string;
            /** Format: int32 */
            approvals: number;
            applications: string[];
            applicationApprovals?: {
                [key: string]: number;
            };
        };
        OverviewResponseOpenChange: {
            environment: string;
            id: string;
            state: string;
            author: string;
            message: string;
            created: string;
            approvers: string[];
            due?: string;
            note?: string;
            edits: components["schemas"]["ChangeInfoEdit"][];
            /** @description Present when one change is read. */
            digest?: string;
            /** @description True if it conflicts with a newer release; otherwise absent. */
            outdated?: boolean;
            /** @description Who has undone it; otherwise absent. */
            undoneBy?: string;
            /** @description refused, rolled-back or not-released, if an approved change was not released. The note says why. */
            failure?: string;
            /** @description True if it is REJECTED because it was closed or superseded, and not by a reviewer. The note says which. */
            closed?: boolean;
        };
        OverviewResponseRejectedRelease: {
            environment: string;
            application: string;
            file: string;
            /** Format: int64 */
            release: number;
            /** Format: int32 */
            instances: number;
            reason: string;
        };
        OverviewResponseUnsetSecret: {
            location: components["schemas"]["FileLocation"];
            keys: string[];
        };
        ParticipantReport: {
            files?: components["schemas"]["ParticipantReportFileState"][];
            answer?: components["schemas"]["ParticipantReportVote"];
        };
        ParticipantReportFileState: {
            file?: string;
            /** Format: int64 */
            release: number;
            applied: boolean;
            reason?: string;
            keys?: components["schemas"]["ParticipantReportKey"][];
        };
        ParticipantReportKey: {
            key?: string;
            effect?: string;
            detail?: string;
        };
        ParticipantReportVote: {
            kind?: string;
            /** Format: int64 */
            rollout: number;
            /** Format: int64 */
            step: number;
            reason?: string;
        };
        PasswordChangeRequest: {
            current?: string;
            password?: string;
        };
        PasswordLoginRequest: {
            name?: string;
            password?: string;
        };
        PasswordResetRequest: {
            /** @description Generated if absent. */
            password?: string;
        };
        PinList: {
            pins: components["schemas"]["OverrideEntry"][];
        };
        PinResponse: {
            /**
             * Format: int64
             * @description The release that set the value.
             */
            release?: number;
            by: string;
            since: string;
            why: string;
            until?: string;
        };
        PolicyDescription: {
            policy: string;
            /** @description The policy with its preset expanded. */
            yaml: string;
            /** @description The metric of a goal, or the trigger of a threshold. */
            expression: string;
            /** @description below, above or track; null without a goal. */
            direction?: string | null;
            /** Format: double */
            goal?: number | null;
            /** @description The value that people released for the key; null if the file lacks the key. */
            declared?: string | null;
        };
        PolicyDraftRequest: {
            text?: string | null;
            policy?: string | null;
            mode?: string | null;
        };
        PolicyDraftResponse: {
            text: string;
        };
        PolicyInfo: {
            environment: string;
            application: string;
            policy: string;
            range?: components["schemas"]["PolicyInfoRange"];
            /** @description Why automation is switched off; empty if it is on. */
            off: string;
            pinned: string;
            /** @description Why the policy cannot decide; empty if it can. */
            problem: string;
            version: string;
            owner: string;
            mode: string;
            method: string;
            policyFile: string;
            cluster: string;
            file: string;
            key: string;
            strategy: string;
            /** Format: int64 */
            tickSeconds: number;
            /** Format: int64 */
            windowSeconds: number;
            /** Format: int64 */
            metricStepMillis: number;
            /** Format: int64 */
            decisions?: number;
            value?: string;
            lastGood?: string;
            /** @description Why the policy only recommends; empty while it is trusted. */
            tripped?: string;
            goalLost?: boolean;
            /**
             * Format: double
             * @description The share of the time, of about the last day, in which the goal was met.
             */
            withinGoal?: number;
            last?: components["schemas"]["PolicyInfoLast"];
            waiting?: components["schemas"]["PolicyInfoWaiting"];
            rollout?: components["schemas"]["PolicyInfoMoving"];
            verifying?: components["schemas"]["PolicyInfoVerifying"];
        };
        PolicyInfoLast: {
            /** Format: int64 */
            decision: number;
            time: string;
            outcome: string;
            /** @description The safety check that refused; empty for none. */
            code: string;
            key: string;
            from: string;
            to: string;
            sentence: string;
        };
        PolicyInfoMoving: {
            /** Format: int64 */
            rollout: number;
            /** Format: int64 */
            decision: number;
            from: string;
            to: string;
        };
        PolicyInfoRange: {
            /** Format: double */
            min: number;
            /** Format: double */
            max: number;
            /** Format: double */
            step: number;
            scale: string;
        };
        PolicyInfoVerifying: {
            since: string;
            before: string;
        };
        PolicyInfoWaiting: {
            /** Format: int64 */
            decision: number;
            from: string;
            to: string;
            until: string;
            approvers: string[];
        };
        PolicyList: {
            policies: components["schemas"]["PolicyInfo"][];
            problems: string[];
        };
        PolicyMeasurements: {
            points: components["schemas"]["PolicyMeasurementsPoint"][];
        };
        PolicyMeasurementsPoint: {
            at: string;
            /** Format: double */
            value?: number;
        };
        Problem: {
            type: string;
            title: string;
            /** Format: int32 */
            status: number;
            detail: string;
            /** @description The stable error code, such as NOT_FOUND. */
            code: string;
            /** @description What the caller should do next. */
            next: string;
            /** @description Whether the request may be retried. */
            retry: string;
        };
        ProblemList: {
            /** @description False if the caller may not see the problems of the nodes. */
            includesNodes: boolean;
            problems: components["schemas"]["ProblemListEntry"][];
        };
        ProblemListEntry: {
            /** @description problem or advice */
            severity: string;
            code: string;
            /** @description Such as a node or an application; empty for the whole cluster. */
            subject: string;
            what: string;
            /** @description What to do. */
            next: string;
            /** @description When it was first seen. */
            since?: string;
            /** @description Whether it makes the doctor fail. */
            failsDoctor: boolean;
            /** @description Absent if it is about the server cluster. */
            environment?: string;
            /** @description The affected applications; empty for the whole environment. */
            applications?: string[];
        };
        ProgressEvent: {
            /** Format: int64 */
            revision: number;
        };
        PromoteRequest: {
            from?: string;
            application?: string;
            cluster?: string;
            file?: string;
            /** @description Keys, parents of keys, or patterns with *, which are copied whoever has changed them. Needs a file. */
            keys?: string[];
            /** @description Also removes the keys that only the target has. */
            prune?: boolean;
            message?: string;
            /** @description dry-run, draft or release (the default). */
            mode?: string;
            /** @description The digest of a dry run. The request fails if the plan has changed. */
            digest?: string;
            /** @description Releases by a rollout with this strategy. It names no files. */
            rollout?: components["schemas"]["StartRolloutRequest"];
            /** @description Also copies the values of the secrets that keys does not name. */
            copySecrets?: boolean;
            /** @description The keys whose emergency release may be undone; * for all. */
            undoEmergency?: string[];
            /** @description When to release the approved change, as in 2026-12-24T18:00:00Z. */
            releaseAt?: string;
            /** @description The users whose review is requested. */
            reviewers?: string[];
            /** @description True if the effect is intended, as with a maintenance page. */
            intended?: boolean;
        };
        PromoteResponse: {
            /** @description unchanged, planned, draft, pending-approval, approved, rollout-started or released. */
            outcome: string;
            digest: string;
            change?: string;
            /** Format: int64 */
            rollout?: number;
            files: components["schemas"]["PromoteResponseFile"][];
            /** @description The earlier requests of this promotion that were closed. */
            withdrawn?: string[];
            /** @description The running rollouts of earlier runs. A release stops the obsolete ones. */
            earlierRollouts?: components["schemas"]["SourceRollout"][];
        };
        PromoteResponseFile: {
            application: string;
            cluster: string;
            file: string;
            /** Format: int64 */
            targetRelease: number;
            changed: boolean;
            /** @description The keys that are copied or removed. */
            keys: components["schemas"]["ComparedKey"][];
            /** @description The keys that differ and are left alone. The key * stands for a whole file. */
            skipped: components["schemas"]["ComparedKey"][];
            /** @description For a text file, the lines that only the target (-) or the source (+) has. */
            lines: string[];
            text?: string;
            /** @description Present if the content is not UTF-8. */
            base64?: string;
            /** @description Secrets that are copied or left empty, and undone emergency releases. */
            codedWarnings?: components["schemas"]["CodedWarning"][];
            /** @description The name in the source, if it is another one. */
            sourceFile?: string;
        };
        PublishResponse: {
            /** @description False if the content was already current. */
            created: boolean;
            tuned?: components["schemas"]["TunedValue"][];
            warning?: string;
            /** @description References that have no value. */
            unresolved?: string[];
            /** Format: int64 */
            release: number;
            kind: string;
            author: string;
            message: string;
            time: string;
            /** Format: int64 */
            revision: number;
            /**
             * Format: int64
             * @description Null for the first release.
             */
            parent?: number | null;
            sha256: string;
            md5: string;
            /** Format: int32 */
            size: number;
        };
        PurgeResponse: {
            /** Format: int64 */
            revision: number;
            /** @description Other releases of the file with the same content, which were not deleted. */
            sameContent: number[];
        };
        QueryResponse: {
            expression: string;
            byInstance?: components["schemas"]["QueryResponseInstance"][];
            since?: string;
            /** @description Why there is no value. */
            missing?: string;
            /** Format: double */
            value?: number;
            inputs: components["schemas"]["QueryResponseReading"][];
            points?: components["schemas"]["QueryResponsePoint"][];
        };
        QueryResponseInstance: {
            instance: string;
            /** @description Why there is no value. */
            missing?: string;
            /** Format: double */
            value?: number;
            inputs: components["schemas"]["QueryResponseReading"][];
            points?: components["schemas"]["QueryResponsePoint"][];
        };
        QueryResponsePoint: {
            at: string;
            /** Format: double */
            value?: number;
        };
        QueryResponseReading: {
            question: string;
            missing?: string;
            /** Format: double */
            value?: number;
            /** Format: double */
            coverage: number;
            /** Format: int32 */
            instances: number;
        };
        ReleaseList: {
            /** Format: int64 */
            revision: number;
            /**
             * Format: int64
             * @description Null if the file is deleted.
             */
            current?: number | null;
            releases: components["schemas"]["ReleaseListEntry"][];
            /**
             * Format: int64
             * @description The start of the next page; null on the last page.
             */
            before?: number | null;
        };
        ReleaseListEntry: {
            gray: boolean;
            /** @description Whether the release ever became current. */
            outcome?: string;
            /** @description The canary rule that serves this release, or a merged copy of it. */
            rule?: string;
            /** @description True for an emergency release; otherwise absent. */
            emergency?: boolean;
            /** @description For the outcome aborted: refused or rolled-back, as in the history. Absent if unknown. */
            result?: string;
            /** @description True if a test or a person has ended it before it reached all instances; otherwise absent. */
            stopped?: boolean;
            /**
             * Format: int64
             * @description For a copy of a canary rule's or a rollout's version: the release that was merged into it.
             */
            mergedWith?: number;
            /** @description When such a copy became current. */
            activated?: string;
            /** @description True if another release stands for the same write; otherwise absent. */
            hidden?: boolean;
            /** Format: int64 */
            release: number;
            kind: string;
            author: string;
            message: string;
            time: string;
            /** Format: int64 */
            revision: number;
            /**
             * Format: int64
             * @description Null for the first release.
             */
            parent?: number | null;
            sha256: string;
            md5: string;
            /** Format: int32 */
            size: number;
        };
        RetentionResponse: {
            /** Format: int32 */
            removed: number;
            /** @description The value of from for the next request; absent at the end. */
            next?: string;
        };
        RevokedAccess: {
            /** @description Whether a local user was deleted. */
            localUser: boolean;
            /** @description The revoked tokens and logins. */
            tokens: components["schemas"]["TokenInfo"][];
            /** @description The valid tokens that the person created or kept. Keep or revoke each. */
            undecided?: components["schemas"]["TokenInfo"][] | null;
        };
        RollbackPlan: {
            to: string;
            files: components["schemas"]["RollbackPlanFile"][];
            kept: components["schemas"]["RollbackPlanKept"][];
            /** @description The changed imports that stay, because the caller may not read them. */
            unreadable: string[];
            /** @description The rollouts that overlap with the undo. It stops them, or is refused. */
            endedRollouts: number[];
            /** @description Identifies the changes, so that the undo can require them. */
            digest: string;
            /** @description Why it takes an approval or an emergency; absent if it does not. */
            restriction?: string;
            /** @description The secrets that changed together with other keys. The undo then needs keepSecrets or secrets. */
            undecidedSecrets?: components["schemas"]["RollbackPlanKept"][];
        };
        RollbackPlanFile: {
            location: components["schemas"]["FileLocation"];
            /** Format: int64 */
            from: number;
            /** Format: int64 */
            to: number;
            keys: components["schemas"]["DiffResponseKey"][];
            /** @description The changed lines, if no key changes. */
            lines: components["schemas"]["DiffResponseLine"][];
            /**
             * Format: int32
             * @description The number of further keys or lines.
             */
            omitted: number;
            /** @description The other applications that import the file. */
            importers: string[];
            /** @description The keys whose emergency values it undoes; absent for none. */
            emergencies?: string[] | null;
        };
        RollbackPlanKept: {
            location: components["schemas"]["FileLocation"];
            /** @description shared, secrets, new, recreated, canary or rollout */
            reason: string;
            /** @description The importers, the secrets, the deleted release, the rule or the rollout. */
            names: string[];
        };
        RolloutInfo: {
            /** Format: int64 */
            number: number;
            environment: string;
            author: string;
            message: string;
            /** Format: int32 */
            targets: number;
            created: string;
            /** @description The start of the current phase. */
            moved: string;
            change?: string;
            phase: string;
            /** Format: int64 */
            step: number;
            /** Format: int32 */
            stage: number;
            paused: boolean;
            ended: boolean;
            /** @description For people. Its wording can change. */
            reason: string;
            /** @description Why it is at this step: test-failed, canary-idle, untested, not-judged, paused-by-command, stopped-by-command, crash-loop or gave-way. Absent for any other reason. */
            cause?: string;
            /** @description True while no instance has the value, between two tests; otherwise absent. */
            withdrawn?: boolean;
            /** @description True if a test or a person has ended it before it reached all instances; otherwise absent. */
            stopped?: boolean;
            strategy: string;
            /** Format: double */
            quorumPercent?: number;
            onInconclusive?: string;
            stages?: components["schemas"]["RolloutInfoStage"][];
            files: components["schemas"]["RolloutInfoMove"][];
            /** @description Present if the rollout restarts instances on which a key is not live. */
            restart?: components["schemas"]["RolloutInfoRestart"];
        };
        RolloutInfoMove: {
            application: string;
            cluster: string;
            file: string;
            /** Format: int64 */
            before: number;
            /** Format: int64 */
            after: number;
        };
        RolloutInfoRestart: {
            /** Format: int32 */
            batch: number;
            /** Format: double */
            timeoutSeconds: number;
            /** @description Whether the rollout only works through pending restarts, and changes no file. */
            pendingOnly: boolean;
        };
        RolloutInfoStage: {
            /** Format: int32 */
            count?: number;
            /** Format: double */
            percent?: number;
            /** Format: double */
            seconds: number;
            judged: boolean;
        };
        RolloutInstanceList: {
            /** Format: int32 */
            count: number;
            instances: components["schemas"]["RolloutInstanceListTarget"][];
            /** Format: int64 */
            revision: number;
            notAsked?: components["schemas"]["RolloutInstanceListBystander"][];
            /** @description The nodes that do not respond. Their instances may lack the release. */
            unreachable?: components["schemas"]["UnreachableNode"][];
            /** @description True if the limit has left out instances. */
            truncated?: boolean;
        };
        RolloutInstanceListBystander: {
            application: string;
            id: string;
        };
        RolloutInstanceListTarget: {
            application: string;
            id: string;
            state: string;
            reason: string;
            notInEffect: string;
            /** Format: int64 */
            step: number;
            time: string;
            restarted?: boolean;
            /** @description True if a LOST instance has shut down gracefully. */
            left?: boolean;
            /** @description Why it is in its state, such as stalled or stuck, if a decision depends on that. */
            cause?: string;
        };
        RolloutList: {
            rollouts: components["schemas"]["RolloutInfo"][];
            /** @description Whether older rollouts were omitted. */
            truncated: boolean;
            /** @description The number of the write that each rollout delivers, by the rollout's number. */
            writes?: {
                [key: string]: number;
            } | null;
        };
        RolloutResponse: {
            /**
             * Format: int64
             * @description The number of the write that it delivers, as in the history.
             */
            write?: number;
            /** @description The number of instances in each state. Absent when a rollout is started without wait. */
            states?: {
                [key: string]: number;
            };
            notInEffect?: components["schemas"]["RolloutResponseNotInEffect"];
            judged?: components["schemas"]["StageAssessment"][];
            restarts?: components["schemas"]["RolloutResponseRestarts"];
            /**
             * Format: int32
             * @description How many of the LOST instances have shut down gracefully. Absent for none.
             */
            left?: number;
            /**
             * Format: int32
             * @description How many of the APPLIED instances do not vote: the release was delivered, but not confirmed. Absent for none.
             */
            unconfirmed?: number;
            /** Format: int64 */
            number: number;
            environment: string;
            author: string;
            message: string;
            /** Format: int32 */
            targets: number;
            created: string;
            /** @description The start of the current phase. */
            moved: string;
            change?: string;
            phase: string;
            /** Format: int64 */
            step: number;
            /** Format: int32 */
            stage: number;
            paused: boolean;
            ended: boolean;
            /** @description For people. Its wording can change. */
            reason: string;
            /** @description Why it is at this step: test-failed, canary-idle, untested, not-judged, paused-by-command, stopped-by-command, crash-loop or gave-way. Absent for any other reason. */
            cause?: string;
            /** @description True while no instance has the value, between two tests; otherwise absent. */
            withdrawn?: boolean;
            /** @description True if a test or a person has ended it before it reached all instances; otherwise absent. */
            stopped?: boolean;
            strategy: string;
            /** Format: double */
            quorumPercent?: number;
            onInconclusive?: string;
            stages?: components["schemas"]["RolloutInfoStage"][];
            files: components["schemas"]["RolloutInfoMove"][];
            /** @description Present if the rollout restarts instances on which a key is not live. */
            restart?: components["schemas"]["RolloutInfoRestart"];
            /** @description Its tests on canaries, oldest first. Absent for none. */
            tests?: components["schemas"]["WriteTest"][];
            /** @description Present if it was stopped after it was stored. */
            stop?: components["schemas"]["WriteStop"];
        };
        RolloutResponseNotInEffect: {
            /** Format: int32 */
            instances: number;
            example: string;
        };
        RolloutResponseRestarts: {
            /**
             * Format: int32
             * @description The number of instances that were told to restart.
             */
            started: number;
            restarting: string[];
            /** @description The instances that restart, or will, although their application has no other instance. */
            onlyInstances: string[];
        };
        RotationResponse: {
            releases: components["schemas"]["RotationResponseEntry"][];
            /** @description The changes that wait for approval. */
            changes?: string[];
        };
        RotationResponseEntry: {
            file: string;
            /** Format: int64 */
            release: number;
        };
        RuleList: {
            rules: components["schemas"]["RuleListEntry"][];
        };
        RuleListEntry: {
            /** @description Such as schema, environment-key, rollout-policy, approvals or pin. */
            kind: string;
            /** @description Empty for a rule of the whole environment. */
            application: string;
            /** @description The file that has the rule as its content or setting; may be empty. */
            file: string;
            name: string;
            /** @description False if it covers nothing. */
            matches: boolean;
            /** @description What it covers, or why it covers nothing. */
            coverage: string;
        };
        SavedChannelResponse: {
            channel: components["schemas"]["ChannelResponse"];
            /** @description Null unless the server generated a key for this request. */
            signingKey?: string | null;
        };
        SearchResponse: {
            hits: components["schemas"]["SearchResponseHit"][];
            truncated: boolean;
            /** @description The start of the next page; absent on the last page. Other pages can be short or empty too. */
            after?: string;
        };
        SearchResponseHit: {
            owner: string;
            key?: string;
            value?: string;
            /** Format: int32 */
            line?: number;
            environment: string;
            application: string;
            cluster: string;
            file: string;
        };
        SenderList: {
            sources: components["schemas"]["SenderListEntry"][];
            since?: string;
        };
        SenderListEntry: {
            instance: string;
            /** @description The protocol. */
            door: string;
            joined: boolean;
            last: string;
            /** Format: int64 */
            measurements: number;
            /** Format: int64 */
            lines: number;
            /** Format: int64 */
            refused: number;
            why?: string;
            releases: {
                [key: string]: number;
            };
        };
        SessionEvent: {
            session: string;
        };
        SessionLink: {
            expires: string;
            code: string;
        };
        SignalSettingsRequest: {
            /** @description Selectors of the series that always have a history. */
            keep?: string[];
            /** @description The metrics endpoints to scrape, by instance. */
            targets?: {
                [key: string]: string;
            };
            /** @description The instance label that names a metrics endpoint, such as :9464/metrics. */
            label?: string;
            /** @description The request metric for the default guards, as METRIC,STATUS_LABEL[,ROUTE_LABEL]. */
            requests?: string;
            /** @description The timer of the application's own work, as METRIC,LABEL=FAILURE[,OPERATION_LABEL]. */
            work?: string;
        };
        SignalSettingsResponse: {
            keep: string[];
            targets: {
                [key: string]: string;
            };
            label: string;
            requests?: string;
            work?: string;
        };
        SourceChange: {
            id: string;
            state: string;
            note: string;
            releasable: boolean;
        };
        SourceChangeRequest: {
            from?: string;
            message: string;
            release: boolean;
            retry: boolean;
            files: components["schemas"]["DesiredFile"][];
            rollout?: components["schemas"]["StartRolloutRequest"];
            authors?: string[];
        };
        SourceRollout: {
            /** Format: int64 */
            number: number;
            obsolete: boolean;
        };
        SourceState: {
            files: components["schemas"]["ManagedPath"][];
            changes: string[];
            emergencies?: string[];
            commit?: components["schemas"]["AppliedCommit"];
        };
        SourceStatusRequest: {
            /** @description ok, unreadable, invalid or refused */
            result?: string;
            /**
             * Format: int64
             * @description The time until the next round.
             */
            everySeconds?: number;
            /** @description The path of the first invalid file. */
            file?: string;
        };
        SourceStopRequest: {
            /** Format: int64 */
            rollout: number;
        };
        SourceStopResponse: {
            ended: boolean;
        };
        SourceUpdate: {
            adopt: components["schemas"]["ManagedPath"][];
            forget: string[];
            keepChanges: string[];
        };
        StageAssessment: {
            /** Format: int64 */
            step: number;
            /** Format: int32 */
            stage: number;
            judgement: string;
            reason: string;
            at: string;
            changed: string;
            applications: components["schemas"]["StageAssessmentApplication"][];
            /** @description What a stage that passed has not checked. */
            codedWarnings?: components["schemas"]["CodedWarning"][];
            /** @description Present if the default guards stop the stage. */
            blame?: components["schemas"]["StageAssessmentBlame"];
        };
        StageAssessmentApplication: {
            application: string;
            verdict: string;
            reason: string;
            canaries: string[];
            baseline: string[];
            guards: components["schemas"]["StageAssessmentCheck"][];
            /** @description Why its metrics cannot be read from Prometheus at present; otherwise absent. */
            gap?: string;
        };
        StageAssessmentBlame: {
            application: string;
            /** @description Whether the harm may be what the writer wants. */
            mayBeIntended: boolean;
        };
        StageAssessmentCheck: {
            guard: string;
            verdict: string;
            /** Format: int32 */
            points: number;
            reason: string;
            /** Format: double */
            change?: number;
            /** Format: double */
            lower?: number;
            /** Format: double */
            upper?: number;
            /** Format: double */
            evidence?: number;
            /** Format: double */
            margin?: number;
            metric?: components["schemas"]["StageAssessmentMetric"];
        };
        StageAssessmentMetric: {
            expression: string;
            /** @description ratio, or plain if the change and the margin are in the metric's unit */
            scale: string;
            /** Format: double */
            limit?: number;
            /**
             * Format: double
             * @description The signed change from the baseline at which the margin ends.
             */
            tolerated?: number;
            /** @description seconds, share or per-second, if it is known */
            unit?: string;
            points?: components["schemas"]["StageAssessmentPoint"][];
            /** @description Set if the comparison of routes decided. The points and the limit are then those of its successful requests. */
            route?: string;
        };
        StageAssessmentPoint: {
            /** Format: int64 */
            atMillis: number;
            /** Format: double */
            canary?: number;
            /** Format: double */
            baseline?: number;
        };
        StartFailureInfo: {
            application: string;
            instance: string;
            time: string;
            /** @description The release of each file that the instance started with. */
            releases: {
                [key: string]: number;
            };
            cause: string;
        };
        StartRolloutRequest: {
            message?: string;
            files?: components["schemas"]["StartRolloutRequestEdit"][];
            /** @description atomic, progressive, immediate or policy. The default is the rollout policy of a changed key, or else atomic. */
            strategy?: string;
            /** Format: int32 */
            quorumPercent?: number;
            seconds?: components["schemas"]["StartRolloutRequestDeadlines"];
            stages?: components["schemas"]["StartRolloutRequestStage"][];
            tolerance?: components["schemas"]["StartRolloutRequestTolerance"];
            webhook?: string;
            /** @description If another rollout changes a file: refuse (default), queue or override. */
            taken?: string;
            /** @description The metric checks of a progressive rollout, written as in a policy. */
            guards?: string;
            /** @description Restarts the instances on which a changed key is not live. When absent, the rollout policy and the environment decide. */
            restart?: components["schemas"]["StartRolloutRequestRestart"];
        };
        StartRolloutRequestDeadlines: {
            /** Format: double */
            prepare?: number;
            /** Format: double */
            stage?: number;
            /** Format: double */
            apply?: number;
            /** Format: double */
            undo?: number;
            /** Format: double */
            lost?: number;
            /** Format: double */
            verdict?: number;
        };
        StartRolloutRequestEdit: {
            application?: string;
            cluster?: string;
            file?: string;
            text?: string;
            /** @description The keys to change. */
            set?: {
                [key: string]: string;
            };
            /**
             * Format: int64
             * @description The release to go back to.
             */
            release?: number;
            delete?: boolean;
            /** Format: int64 */
            base?: number;
            /** @description Content that is not UTF-8, in place of text. */
            base64?: string;
        };
        StartRolloutRequestRestart: {
            /** @description True by default. False overrides the rollout policy and the environment. */
            enabled?: boolean;
            /**
             * Format: int32
             * @description How many instances restart at the same time; 1 by default.
             */
            batch?: number;
            /**
             * Format: double
             * @description How long an instance has to stop, start and stay up; 300 by default.
             */
            timeoutSeconds?: number;
            /** @description True restarts the instances whatever their key status says. */
            all?: boolean;
        };
        StartRolloutRequestStage: {
            /** Format: int32 */
            count?: number;
            /** Format: double */
            percent?: number;
            /** Format: double */
            seconds?: number;
            judged?: boolean;
        };
        StartRolloutRequestTolerance: {
            /** Format: int32 */
            lost?: number;
            /** Format: int32 */
            refused?: number;
            /** @description hold (default) or revert */
            inconclusive?: string;
        };
        TimelinePage: {
            entries: components["schemas"]["TimelinePageEntry"][];
            /** @description The start of the next page; null on the last page. */
            before?: string | null;
        };
        TimelinePageEntry: {
            time: string;
            cluster: string;
            file: string;
            what: string;
            by: string;
            text: string;
            /** Format: int64 */
            release?: number;
            outcome?: string;
            keys: components["schemas"]["DiffResponseKey"][];
            /** Format: int64 */
            rollout?: number;
            change?: string;
            policy?: string;
            /** Format: int64 */
            decision?: number;
            /** @description When the release of a promoted canary rule was written. The entry has the time of the promotion. */
            canarySince?: string;
            /** @description True for an emergency release; otherwise absent. */
            emergency?: boolean;
        };
        TokenActivity: {
            /** @description The day of the last recorded use, in UTC. */
            lastUsed?: string;
            /** @description Without a recorded use: the day on which the token was created or recording began. */
            unusedSince?: string;
        };
        TokenInfo: {
            id: string;
            name: string;
            role: string;
            created: string;
            expires?: string;
            keys?: components["schemas"]["KeyGrantInfo"][];
            grants?: components["schemas"]["GrantInfo"][];
            groups?: string[];
            /** @description For the token of a login: local, ldap or oidc. */
            login?: string;
            /** @description For a delegated token: who created it. */
            issuer?: string;
            /** @description Present in the list of tokens, except for logins. */
            activity?: components["schemas"]["TokenActivity"];
            /** @description For If-Match. */
            etag?: string;
        };
        TokenList: {
            tokens: components["schemas"]["TokenInfo"][];
        };
        TokenRequest: {
            /** @description Required. */
            name?: string;
            /** @description Required: reader, publisher, admin, scoped or monitor. */
            role?: string;
            /**
             * Format: int64
             * @description The token never expires if absent.
             */
            validSeconds?: number;
            grants?: components["schemas"]["GrantRequest"][];
            keys?: components["schemas"]["KeyGrantRequest"][];
            groups?: string[];
            /** @description ENV/APP, or APP in prod. The response then has a key with which its Apollo clients sign, in place of the token. */
            apolloKey?: string;
        };
        TransferRequest: {
            /** @description Required: the id of a member. */
            to?: string;
        };
        TrustRuleInfo: {
            name: string;
            issuer: string;
            keysUrl?: string;
            audience: string;
            subject: string;
            claims: {
                [key: string]: string;
            };
            keys?: components["schemas"]["KeyGrantInfo"][];
            grants: components["schemas"]["GrantInfo"][];
            groups: string[];
            /** @description For If-Match. */
            etag?: string;
        };
        TrustRuleList: {
            rules: components["schemas"]["TrustRuleInfo"][];
        };
        TrustRuleRequest: {
            /** @description Required: the issuer's URL, or kubernetes. */
            issuer?: string;
            /** @description The address of the issuer's keys; discovered if absent. */
            keysUrl?: string;
            /** @description CA certificates in PEM for fetching the keys. */
            ca?: string;
            /** @description attune if absent. */
            audience?: string;
            /** @description Required: a pattern with * and placeholders such as {app}. */
            subject?: string;
            /** @description Patterns for further claims. */
            claims?: {
                [key: string]: string;
            };
            grants?: components["schemas"]["GrantRequest"][];
            keys?: components["schemas"]["KeyGrantRequest"][];
            groups?: string[];
        };
        TunedValue: {
            key: string;
            /** @description The value that people released. */
            declared: string;
            /** @description The value that the policy set. */
            tuned: string;
            policy: string;
        };
        TxnRequest: {
            compare?: components["schemas"]["TxnRequestCondition"][];
            then?: components["schemas"]["TxnRequestStep"][];
            else?: components["schemas"]["TxnRequestStep"][];
        };
        TxnRequestCondition: {
            key?: string;
            keyBase64?: string;
            /** @description modRevision (default), createRevision, version, value or leaseId */
            target?: string;
            /** @description = (default), !=, > or < */
            relation?: string;
            /** @description A string, or a whole number unless the target is value. */
            expected?: unknown;
            expectedBase64?: string;
        };
        TxnRequestDelete: {
            key?: string;
            keyBase64?: string;
            prefix?: string;
            prefixBase64?: string;
            previous?: boolean;
        };
        TxnRequestGet: {
            key?: string;
            keyBase64?: string;
            prefix?: string;
            prefixBase64?: string;
            /** Format: int64 */
            limit?: number;
            /** Format: int64 */
            revision?: number;
            keysOnly?: boolean;
        };
        TxnRequestPut: {
            key?: string;
            keyBase64?: string;
            value?: string;
            valueBase64?: string;
            leaseId?: string;
            previous?: boolean;
            keepValue?: boolean;
            keepLease?: boolean;
        };
        TxnRequestStep: {
            put?: components["schemas"]["TxnRequestPut"];
            delete?: components["schemas"]["TxnRequestDelete"];
            get?: components["schemas"]["TxnRequestGet"];
            txn?: components["schemas"]["TxnRequest"];
        };
        TxnResponse: {
            succeeded: boolean;
            results: components["schemas"]["TxnResponseResult"][];
            /** Format: int64 */
            revision: number;
        };
        TxnResponseDelete: {
            /** Format: int64 */
            deleted: number;
            previous?: components["schemas"]["KvEntry"][];
        };
        TxnResponseNested: {
            succeeded: boolean;
            results: components["schemas"]["TxnResponseResult"][];
        };
        TxnResponsePut: {
            previous?: components["schemas"]["KvEntry"];
        };
        TxnResponseResult: {
            get?: components["schemas"]["KvRange"];
            put?: components["schemas"]["TxnResponsePut"];
            delete?: components["schemas"]["TxnResponseDelete"];
            txn?: components["schemas"]["TxnResponseNested"];
        };
        UndoPlan: {
            /**
             * Format: int64
             * @description The revision of the write; absent if a change or a rollout was named.
             */
            write?: number;
            author: string;
            message: string;
            files: components["schemas"]["RollbackPlanFile"][];
            /**
             * Format: int64
             * @description Present if the write is still rolling out, so that the undo stops it.
             */
            abortedRollout?: number;
            /** @description Other rollouts of the same keys. The undo ends them, or is refused. */
            endedRollouts: number[];
            /** @description Why it takes an approval or an emergency; absent if it does not. */
            restriction?: string;
        };
        UndoResponse: {
            change?: components["schemas"]["ChangeInfo"];
            /** Format: int64 */
            abortedRollout?: number;
        };
        UnreachableNode: {
            node: string;
            /**
             * Format: int32
             * @description The number of instances of the application or environment that the node reported last.
             */
            instances: number;
        };
        UnusedKeyList: {
            /**
             * Format: int32
             * @description The instances that report which keys they read.
             */
            instances: number;
            keys: components["schemas"]["UnusedKeyListEntry"][];
            /** @description The nodes whose instances are missing; absent if all nodes responded. */
            unreachable?: components["schemas"]["UnreachableNode"][];
        };
        UnusedKeyListEntry: {
            file: string;
            cluster: string;
            key: string;
        };
        UserInfo: {
            name: string;
            role: string;
            created: string;
            lastLogin?: string;
            keys?: components["schemas"]["KeyGrantInfo"][];
            grants: components["schemas"]["GrantInfo"][];
            groups: string[];
            /** @description local, ldap or oidc. */
            source?: string;
            /** @description For If-Match. */
            etag?: string;
        };
        UserList: {
            users: components["schemas"]["UserInfo"][];
        };
        UserPassword: {
            name: string;
            /** @description Present only if it was generated. */
            password?: string;
        };
        UserRequest: {
            /** @description Required. */
            name?: string;
            /** @description Required: reader, publisher, admin or scoped. */
            role?: string;
            grants?: components["schemas"]["GrantRequest"][];
            keys?: components["schemas"]["KeyGrantRequest"][];
            groups?: string[];
            /** @description Generated if absent. */
            password?: string;
        };
        ValidChange: {
            paths: string[];
            rolloutPolicy: string;
        };
        VoteResponse: {
            outcome: string;
            summary: string;
            forecast?: components["schemas"]["VoteResponseKey"][];
            codedWarnings?: components["schemas"]["CodedWarning"][];
            checks?: string;
            noCanary?: string;
            conditions?: string[];
            guards?: string[];
            abstained?: boolean;
        };
        VoteResponseKey: {
            application: string;
            key: string;
            /** @description live, restart_required, overridden, not_read, unknown or unchecked */
            effect: string;
            detail: string;
            warning: boolean;
            /** Format: int32 */
            instances: number;
        };
        WithdrawnChanges: {
            withdrawn: string[];
        };
        WriteStop: {
            /** @description person, cancel (by the writer), override (another rollout), source (it has other values now), guard, failure or rejection (of an instance), untested or inconclusive */
            cause: string;
            /** @description Whose command or write has stopped it. Absent if Attune has. */
            by?: string;
            /** @description The applications that made it fail, if they are known. */
            harmed?: string[];
            /** @description The command that repeats the write, if that is advised. */
            repeatCommand?: string;
            /** @description True if the harm may be what the writer wants, so that this command has --intended; otherwise absent. */
            mayBeIntended?: boolean;
        };
        WriteTest: {
            /**
             * Format: int32
             * @description 2 after a failed test; otherwise 1, also if the test begins again after an idle canary.
             */
            number: number;
            /** @description The first ten, each as APPLICATION/ID. */
            canaries: string[];
            /** @description running, passed, not-judged, failed, idle (the canary had no work) or stopped (before a verdict) */
            outcome: string;
            /** @description For a failed or stopped test, one of the causes of a stop. */
            cause?: string;
            /** @description The applications that made it fail, if they are known. */
            harmed?: string[];
            /** @description For people. Its wording can change. */
            reason?: string;
            started: string;
            ended?: string;
        };
    };
    responses: never;
    parameters: never;
    requestBodies: never;
    headers: never;
    pathItems: never;
}
export type AccessRequest = components['schemas']['AccessRequest'];
export type AccessReview = components['schemas']['AccessReview'];
export type AccessReviewHolder = components['schemas']['AccessReviewHolder'];
export type AccessReviewSource = components['schemas']['AccessReviewSource'];
export type AddMemberRequest = components['schemas']['AddMemberRequest'];
export type AlertList = components['schemas']['AlertList'];
export type AlertListEntry = components['schemas']['AlertListEntry'];
export type AlertReceipt = components['schemas']['AlertReceipt'];
export type ApplicationList = components['schemas']['ApplicationList'];
export type AppliedCommit = components['schemas']['AppliedCommit'];
export type AuditPage = components['schemas']['AuditPage'];
export type AuditPageEntry = components['schemas']['AuditPageEntry'];
export type AuditSettingsRequest = components['schemas']['AuditSettingsRequest'];
export type AuditSettingsResponse = components['schemas']['AuditSettingsResponse'];
export type AuditVerification = components['schemas']['AuditVerification'];
export type BacktestResponse = components['schemas']['BacktestResponse'];
export type BacktestResponseReport = components['schemas']['BacktestResponseReport'];
export type BacktestResponseStep = components['schemas']['BacktestResponseStep'];
export type BakeInfo = components['schemas']['BakeInfo'];
export type BrowserSessionInfo = components['schemas']['BrowserSessionInfo'];
export type BrowserSessionRequest = components['schemas']['BrowserSessionRequest'];
export type CallerInfo = components['schemas']['CallerInfo'];
export type CanaryPreview = components['schemas']['CanaryPreview'];
export type CanaryPreviewEntry = components['schemas']['CanaryPreviewEntry'];
export type CancelledEvent = components['schemas']['CancelledEvent'];
export type CatalogInfo = components['schemas']['CatalogInfo'];
export type CatalogRequest = components['schemas']['CatalogRequest'];
export type CatalogSettings = components['schemas']['CatalogSettings'];
export type ChangeComment = components['schemas']['ChangeComment'];
export type ChangeDetails = components['schemas']['ChangeDetails'];
export type ChangeDetailsCanaryDiff = components['schemas']['ChangeDetailsCanaryDiff'];
export type ChangeInfo = components['schemas']['ChangeInfo'];
export type ChangeInfoEdit = components['schemas']['ChangeInfoEdit'];
export type ChangeList = components['schemas']['ChangeList'];
export type ChangeRequest = components['schemas']['ChangeRequest'];
export type ChangeRequestCanary = components['schemas']['ChangeRequestCanary'];
export type ChangeRequestEdit = components['schemas']['ChangeRequestEdit'];
export type ChannelListResponse = components['schemas']['ChannelListResponse'];
export type ChannelRequest = components['schemas']['ChannelRequest'];
export type ChannelResponse = components['schemas']['ChannelResponse'];
export type CheckResponse = components['schemas']['CheckResponse'];
export type CheckResponseFreeze = components['schemas']['CheckResponseFreeze'];
export type CheckResponseMissed = components['schemas']['CheckResponseMissed'];
export type CheckResponsePolicy = components['schemas']['CheckResponsePolicy'];
export type CheckResponseStage = components['schemas']['CheckResponseStage'];
export type CheckResponseViolation = components['schemas']['CheckResponseViolation'];
export type ClusterInfo = components['schemas']['ClusterInfo'];
export type CodedWarning = components['schemas']['CodedWarning'];
export type CommentRequest = components['schemas']['CommentRequest'];
export type CompactRequest = components['schemas']['CompactRequest'];
export type CompactResponse = components['schemas']['CompactResponse'];
export type CompareResponse = components['schemas']['CompareResponse'];
export type CompareResponseFile = components['schemas']['CompareResponseFile'];
export type ComparedKey = components['schemas']['ComparedKey'];
export type ConfigEvent = components['schemas']['ConfigEvent'];
export type ConfigEventEntry = components['schemas']['ConfigEventEntry'];
export type CrashInfo = components['schemas']['CrashInfo'];
export type CrashInfoSinceStart = components['schemas']['CrashInfoSinceStart'];
export type CreatedToken = components['schemas']['CreatedToken'];
export type DecisionActionResponse = components['schemas']['DecisionActionResponse'];
export type DecisionExplanation = components['schemas']['DecisionExplanation'];
export type DecisionExplanationModel = components['schemas']['DecisionExplanationModel'];
export type DecisionExplanationPoint = components['schemas']['DecisionExplanationPoint'];
export type DecisionExplanationReading = components['schemas']['DecisionExplanationReading'];
export type DecisionExplanationSignal = components['schemas']['DecisionExplanationSignal'];
export type DecisionInfoFollowUp = components['schemas']['DecisionInfoFollowUp'];
export type DecisionList = components['schemas']['DecisionList'];
export type DecisionListEntry = components['schemas']['DecisionListEntry'];
export type DeliveryListResponse = components['schemas']['DeliveryListResponse'];
export type DeliveryResponse = components['schemas']['DeliveryResponse'];
export type DeploymentList = components['schemas']['DeploymentList'];
export type DeploymentListEntry = components['schemas']['DeploymentListEntry'];
export type DeploymentRequest = components['schemas']['DeploymentRequest'];
export type DeploymentResponse = components['schemas']['DeploymentResponse'];
export type DesiredFile = components['schemas']['DesiredFile'];
export type DesiredSettings = components['schemas']['DesiredSettings'];
export type Destinations = components['schemas']['Destinations'];
export type DiffResponse = components['schemas']['DiffResponse'];
export type DiffResponseKey = components['schemas']['DiffResponseKey'];
export type DiffResponseLine = components['schemas']['DiffResponseLine'];
export type DirectiveEvent = components['schemas']['DirectiveEvent'];
export type DraftDiffResponse = components['schemas']['DraftDiffResponse'];
export type DraftRequest = components['schemas']['DraftRequest'];
export type DraftRequestEdit = components['schemas']['DraftRequestEdit'];
export type DraftResponse = components['schemas']['DraftResponse'];
export type DraftResponseKey = components['schemas']['DraftResponseKey'];
export type DriftRequest = components['schemas']['DriftRequest'];
export type DriftResponse = components['schemas']['DriftResponse'];
export type DryRunRequest = components['schemas']['DryRunRequest'];
export type DryRunResponse = components['schemas']['DryRunResponse'];
export type EffectiveResponse = components['schemas']['EffectiveResponse'];
export type EffectiveResponseEntry = components['schemas']['EffectiveResponseEntry'];
export type EffectiveResponseKey = components['schemas']['EffectiveResponseKey'];
export type EffectiveResponseTemplate = components['schemas']['EffectiveResponseTemplate'];
export type EndEvent = components['schemas']['EndEvent'];
export type EnvironmentList = components['schemas']['EnvironmentList'];
export type EnvironmentSettingsRequest = components['schemas']['EnvironmentSettingsRequest'];
export type EnvironmentSettingsRequestFreeze = components['schemas']['EnvironmentSettingsRequestFreeze'];
export type EnvironmentSettingsRequestTuning = components['schemas']['EnvironmentSettingsRequestTuning'];
export type EnvironmentSettingsResponse = components['schemas']['EnvironmentSettingsResponse'];
export type EnvironmentSettingsResponseFreeze = components['schemas']['EnvironmentSettingsResponseFreeze'];
export type EnvironmentSettingsResponseTuning = components['schemas']['EnvironmentSettingsResponseTuning'];
export type EnvironmentSummary = components['schemas']['EnvironmentSummary'];
export type EnvironmentSummaryCanary = components['schemas']['EnvironmentSummaryCanary'];
export type ErasureSummary = components['schemas']['ErasureSummary'];
export type ExposedReleases = components['schemas']['ExposedReleases'];
export type ExposedReleasesCopy = components['schemas']['ExposedReleasesCopy'];
export type FacadeList = components['schemas']['FacadeList'];
export type FileDrift = components['schemas']['FileDrift'];
export type FileList = components['schemas']['FileList'];
export type FileListEntry = components['schemas']['FileListEntry'];
export type FileLocation = components['schemas']['FileLocation'];
export type FileNamePage = components['schemas']['FileNamePage'];
export type FileNamePageEntry = components['schemas']['FileNamePageEntry'];
export type FileProblem = components['schemas']['FileProblem'];
export type FileResponse = components['schemas']['FileResponse'];
export type FileRollbackPlan = components['schemas']['FileRollbackPlan'];
export type FileSettingsRequest = components['schemas']['FileSettingsRequest'];
export type FileSettingsResponse = components['schemas']['FileSettingsResponse'];
export type FileSource = components['schemas']['FileSource'];
export type FlagDraftRequest = components['schemas']['FlagDraftRequest'];
export type FlagDraftRequestEdit = components['schemas']['FlagDraftRequestEdit'];
export type FlagDraftResponse = components['schemas']['FlagDraftResponse'];
export type FlagDraftResponseFlag = components['schemas']['FlagDraftResponseFlag'];
export type FlagDraftResponseShare = components['schemas']['FlagDraftResponseShare'];
export type FlagPreviewRequest = components['schemas']['FlagPreviewRequest'];
export type FlagPreviewResponse = components['schemas']['FlagPreviewResponse'];
export type FlagUsageResponse = components['schemas']['FlagUsageResponse'];
export type FlagUsageResponseComparison = components['schemas']['FlagUsageResponseComparison'];
export type FlagUsageResponseFinding = components['schemas']['FlagUsageResponseFinding'];
export type FlagUsageResponsePending = components['schemas']['FlagUsageResponsePending'];
export type FlagUsageResponseUse = components['schemas']['FlagUsageResponseUse'];
export type FlagUsageResponseVariant = components['schemas']['FlagUsageResponseVariant'];
export type GrantInfo = components['schemas']['GrantInfo'];
export type GrantRequest = components['schemas']['GrantRequest'];
export type GrantedLease = components['schemas']['GrantedLease'];
export type GrayRuleList = components['schemas']['GrayRuleList'];
export type GrayRuleListEntry = components['schemas']['GrayRuleListEntry'];
export type GrayRuleRequest = components['schemas']['GrayRuleRequest'];
export type GroupList = components['schemas']['GroupList'];
export type GroupListEntry = components['schemas']['GroupListEntry'];
export type GroupRequest = components['schemas']['GroupRequest'];
export type GuardReadiness = components['schemas']['GuardReadiness'];
export type GuardSetting = components['schemas']['GuardSetting'];
export type HarmList = components['schemas']['HarmList'];
export type HarmListEntry = components['schemas']['HarmListEntry'];
export type HarmListPoint = components['schemas']['HarmListPoint'];
export type HarmListSuspect = components['schemas']['HarmListSuspect'];
export type HistoryPage = components['schemas']['HistoryPage'];
export type HistoryPageFile = components['schemas']['HistoryPageFile'];
export type HistoryPageUndo = components['schemas']['HistoryPageUndo'];
export type HistoryPageWrite = components['schemas']['HistoryPageWrite'];
export type HistorySettingsRequest = components['schemas']['HistorySettingsRequest'];
export type HistorySettingsResponse = components['schemas']['HistorySettingsResponse'];
export type ImpactResponse = components['schemas']['ImpactResponse'];
export type ImportCheckRequest = components['schemas']['ImportCheckRequest'];
export type ImportCheckRequestEntry = components['schemas']['ImportCheckRequestEntry'];
export type ImportCheckResponse = components['schemas']['ImportCheckResponse'];
export type ImportCheckResponseEntry = components['schemas']['ImportCheckResponseEntry'];
export type InstanceInfo = components['schemas']['InstanceInfo'];
export type InstanceList = components['schemas']['InstanceList'];
export type InstanceSearchResponse = components['schemas']['InstanceSearchResponse'];
export type InstanceSearchResponseCount = components['schemas']['InstanceSearchResponseCount'];
export type InstanceStatus = components['schemas']['InstanceStatus'];
export type InstanceStatusFileState = components['schemas']['InstanceStatusFileState'];
export type InstanceStatusKey = components['schemas']['InstanceStatusKey'];
export type KeyEditsRequest = components['schemas']['KeyEditsRequest'];
export type KeyGrantInfo = components['schemas']['KeyGrantInfo'];
export type KeyGrantRequest = components['schemas']['KeyGrantRequest'];
export type KeyTimeline = components['schemas']['KeyTimeline'];
export type KeyTimelineEntry = components['schemas']['KeyTimelineEntry'];
export type KillSwitchList = components['schemas']['KillSwitchList'];
export type KvChangeEvent = components['schemas']['KvChangeEvent'];
export type KvChangeEventEntry = components['schemas']['KvChangeEventEntry'];
export type KvDeleteResponse = components['schemas']['KvDeleteResponse'];
export type KvEntry = components['schemas']['KvEntry'];
export type KvPutResponse = components['schemas']['KvPutResponse'];
export type KvRange = components['schemas']['KvRange'];
export type KvRangeResponse = components['schemas']['KvRangeResponse'];
export type LeaseInfo = components['schemas']['LeaseInfo'];
export type LeaseInfoKey = components['schemas']['LeaseInfoKey'];
export type LeaseList = components['schemas']['LeaseList'];
export type LeaseRenewal = components['schemas']['LeaseRenewal'];
export type LeaseRequest = components['schemas']['LeaseRequest'];
export type LogLinesReceipt = components['schemas']['LogLinesReceipt'];
export type LogTemplateList = components['schemas']['LogTemplateList'];
export type LogTemplateListEntry = components['schemas']['LogTemplateListEntry'];
export type LoginProvider = components['schemas']['LoginProvider'];
export type LoginRequest = components['schemas']['LoginRequest'];
export type LoginResponse = components['schemas']['LoginResponse'];
export type LoginStart = components['schemas']['LoginStart'];
export type ManagedPath = components['schemas']['ManagedPath'];
export type ManualInfo = components['schemas']['ManualInfo'];
export type MaskedDraft = components['schemas']['MaskedDraft'];
export type MemberInfo = components['schemas']['MemberInfo'];
export type MemberList = components['schemas']['MemberList'];
export type MemberReport = components['schemas']['MemberReport'];
export type MemberReportBackups = components['schemas']['MemberReportBackups'];
export type MergedConfigEvent = components['schemas']['MergedConfigEvent'];
export type MetricList = components['schemas']['MetricList'];
export type MetricListEntry = components['schemas']['MetricListEntry'];
export type Notice = components['schemas']['Notice'];
export type NoticeEvent = components['schemas']['NoticeEvent'];
export type OpenedSession = components['schemas']['OpenedSession'];
export type OtlpFailure = components['schemas']['OtlpFailure'];
export type OtlpReceipt = components['schemas']['OtlpReceipt'];
export type OtlpReceiptPartialSuccess = components['schemas']['OtlpReceiptPartialSuccess'];
export type OutcomeResponse = components['schemas']['OutcomeResponse'];
export type OutcomeResponseKey = components['schemas']['OutcomeResponseKey'];
export type OverrideEntry = components['schemas']['OverrideEntry'];
export type OverrideInfo = components['schemas']['OverrideInfo'];
export type OverviewResponse = components['schemas']['OverviewResponse'];
export type OverviewResponseEnvironment = components['schemas']['OverviewResponseEnvironment'];
export type OverviewResponseOpenChange = components['schemas']['OverviewResponseOpenChange'];
export type OverviewResponseRejectedRelease = components['schemas']['OverviewResponseRejectedRelease'];
export type OverviewResponseUnsetSecret = components['schemas']['OverviewResponseUnsetSecret'];
export type ParticipantReport = components['schemas']['ParticipantReport'];
export type ParticipantReportFileState = components['schemas']['ParticipantReportFileState'];
export type ParticipantReportKey = components['schemas']['ParticipantReportKey'];
export type ParticipantReportVote = components['schemas']['ParticipantReportVote'];
export type PasswordChangeRequest = components['schemas']['PasswordChangeRequest'];
export type PasswordLoginRequest = components['schemas']['PasswordLoginRequest'];
export type PasswordResetRequest = components['schemas']['PasswordResetRequest'];
export type PinList = components['schemas']['PinList'];
export type PinResponse = components['schemas']['PinResponse'];
export type PolicyDescription = components['schemas']['PolicyDescription'];
export type PolicyDraftRequest = components['schemas']['PolicyDraftRequest'];
export type PolicyDraftResponse = components['schemas']['PolicyDraftResponse'];
export type PolicyInfo = components['schemas']['PolicyInfo'];
export type PolicyInfoLast = components['schemas']['PolicyInfoLast'];
export type PolicyInfoMoving = components['schemas']['PolicyInfoMoving'];
export type PolicyInfoRange = components['schemas']['PolicyInfoRange'];
export type PolicyInfoVerifying = components['schemas']['PolicyInfoVerifying'];
export type PolicyInfoWaiting = components['schemas']['PolicyInfoWaiting'];
export type PolicyList = components['schemas']['PolicyList'];
export type PolicyMeasurements = components['schemas']['PolicyMeasurements'];
export type PolicyMeasurementsPoint = components['schemas']['PolicyMeasurementsPoint'];
export type Problem = components['schemas']['Problem'];
export type ProblemList = components['schemas']['ProblemList'];
export type ProblemListEntry = components['schemas']['ProblemListEntry'];
export type ProgressEvent = components['schemas']['ProgressEvent'];
export type PromoteRequest = components['schemas']['PromoteRequest'];
export type PromoteResponse = components['schemas']['PromoteResponse'];
export type PromoteResponseFile = components['schemas']['PromoteResponseFile'];
export type PublishResponse = components['schemas']['PublishResponse'];
export type PurgeResponse = components['schemas']['PurgeResponse'];
export type QueryResponse = components['schemas']['QueryResponse'];
export type QueryResponseInstance = components['schemas']['QueryResponseInstance'];
export type QueryResponsePoint = components['schemas']['QueryResponsePoint'];
export type QueryResponseReading = components['schemas']['QueryResponseReading'];
export type ReleaseList = components['schemas']['ReleaseList'];
export type ReleaseListEntry = components['schemas']['ReleaseListEntry'];
export type RetentionResponse = components['schemas']['RetentionResponse'];
export type RevokedAccess = components['schemas']['RevokedAccess'];
export type RollbackPlan = components['schemas']['RollbackPlan'];
export type RollbackPlanFile = components['schemas']['RollbackPlanFile'];
export type RollbackPlanKept = components['schemas']['RollbackPlanKept'];
export type RolloutInfo = components['schemas']['RolloutInfo'];
export type RolloutInfoMove = components['schemas']['RolloutInfoMove'];
export type RolloutInfoRestart = components['schemas']['RolloutInfoRestart'];
export type RolloutInfoStage = components['schemas']['RolloutInfoStage'];
export type RolloutInstanceList = components['schemas']['RolloutInstanceList'];
export type RolloutInstanceListBystander = components['schemas']['RolloutInstanceListBystander'];
export type RolloutInstanceListTarget = components['schemas']['RolloutInstanceListTarget'];
export type RolloutList = components['schemas']['RolloutList'];
export type RolloutResponse = components['schemas']['RolloutResponse'];
export type RolloutResponseNotInEffect = components['schemas']['RolloutResponseNotInEffect'];
export type RolloutResponseRestarts = components['schemas']['RolloutResponseRestarts'];
export type RotationResponse = components['schemas']['RotationResponse'];
export type RotationResponseEntry = components['schemas']['RotationResponseEntry'];
export type RuleList = components['schemas']['RuleList'];
export type RuleListEntry = components['schemas']['RuleListEntry'];
export type SavedChannelResponse = components['schemas']['SavedChannelResponse'];
export type SearchResponse = components['schemas']['SearchResponse'];
export type SearchResponseHit = components['schemas']['SearchResponseHit'];
export type SenderList = components['schemas']['SenderList'];
export type SenderListEntry = components['schemas']['SenderListEntry'];
export type SessionEvent = components['schemas']['SessionEvent'];
export type SessionLink = components['schemas']['SessionLink'];
export type SignalSettingsRequest = components['schemas']['SignalSettingsRequest'];
export type SignalSettingsResponse = components['schemas']['SignalSettingsResponse'];
export type SourceChange = components['schemas']['SourceChange'];
export type SourceChangeRequest = components['schemas']['SourceChangeRequest'];
export type SourceRollout = components['schemas']['SourceRollout'];
export type SourceState = components['schemas']['SourceState'];
export type SourceStatusRequest = components['schemas']['SourceStatusRequest'];
export type SourceStopRequest = components['schemas']['SourceStopRequest'];
export type SourceStopResponse = components['schemas']['SourceStopResponse'];
export type SourceUpdate = components['schemas']['SourceUpdate'];
export type StageAssessment = components['schemas']['StageAssessment'];
export type StageAssessmentApplication = components['schemas']['StageAssessmentApplication'];
export type StageAssessmentBlame = components['schemas']['StageAssessmentBlame'];
export type StageAssessmentCheck = components['schemas']['StageAssessmentCheck'];
export type StageAssessmentMetric = components['schemas']['StageAssessmentMetric'];
export type StageAssessmentPoint = components['schemas']['StageAssessmentPoint'];
export type StartFailureInfo = components['schemas']['StartFailureInfo'];
export type StartRolloutRequest = components['schemas']['StartRolloutRequest'];
export type StartRolloutRequestDeadlines = components['schemas']['StartRolloutRequestDeadlines'];
export type StartRolloutRequestEdit = components['schemas']['StartRolloutRequestEdit'];
export type StartRolloutRequestRestart = components['schemas']['StartRolloutRequestRestart'];
export type StartRolloutRequestStage = components['schemas']['StartRolloutRequestStage'];
export type StartRolloutRequestTolerance = components['schemas']['StartRolloutRequestTolerance'];
export type TimelinePage = components['schemas']['TimelinePage'];
export type TimelinePageEntry = components['schemas']['TimelinePageEntry'];
export type TokenActivity = components['schemas']['TokenActivity'];
export type TokenInfo = components['schemas']['TokenInfo'];
export type TokenList = components['schemas']['TokenList'];
export type TokenRequest = components['schemas']['TokenRequest'];
export type TransferRequest = components['schemas']['TransferRequest'];
export type TrustRuleInfo = components['schemas']['TrustRuleInfo'];
export type TrustRuleList = components['schemas']['TrustRuleList'];
export type TrustRuleRequest = components['schemas']['TrustRuleRequest'];
export type TunedValue = components['schemas']['TunedValue'];
export type TxnRequest = components['schemas']['TxnRequest'];
export type TxnRequestCondition = components['schemas']['TxnRequestCondition'];
export type TxnRequestDelete = components['schemas']['TxnRequestDelete'];
export type TxnRequestGet = components['schemas']['TxnRequestGet'];
export type TxnRequestPut = components['schemas']['TxnRequestPut'];
export type TxnRequestStep = components['schemas']['TxnRequestStep'];
export type TxnResponse = components['schemas']['TxnResponse'];
export type TxnResponseDelete = components['schemas']['TxnResponseDelete'];
export type TxnResponseNested = components['schemas']['TxnResponseNested'];
export type TxnResponsePut = components['schemas']['TxnResponsePut'];
export type TxnResponseResult = components['schemas']['TxnResponseResult'];
export type UndoPlan = components['schemas']['UndoPlan'];
export type UndoResponse = components['schemas']['UndoResponse'];
export type UnreachableNode = components['schemas']['UnreachableNode'];
export type UnusedKeyList = components['schemas']['UnusedKeyList'];
export type UnusedKeyListEntry = components['schemas']['UnusedKeyListEntry'];
export type UserInfo = components['schemas']['UserInfo'];
export type UserList = components['schemas']['UserList'];
export type UserPassword = components['schemas']['UserPassword'];
export type UserRequest = components['schemas']['UserRequest'];
export type ValidChange = components['schemas']['ValidChange'];
export type VoteResponse = components['schemas']['VoteResponse'];
export type VoteResponseKey = components['schemas']['VoteResponseKey'];
export type WithdrawnChanges = components['schemas']['WithdrawnChanges'];
export type WriteStop = components['schemas']['WriteStop'];
export type WriteTest = components['schemas']['WriteTest'];
export type $defs = Record<string, never>;
export type operations = Record<string, never>;
