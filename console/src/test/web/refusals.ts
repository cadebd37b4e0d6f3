import { equal, match } from "node:assert/strict";
import { test } from "node:test";
import { checkAdvance, checkApprovals, checkProposal, checkResume, checkRevert } from "../../main/web/api/refusals";
import { checkPermission, currentUser } from "../../main/web/api/rights";

test("only somebody else advances the rollout of an approved request", () => {
  currentUser.set({ name: "ann" });
  match(checkAdvance({ author: "ann", approvers: ["bob"] }) ?? "", /somebody else/);
  match(checkAdvance({ author: "ci", approvers: ["bob"], callerIsCoauthor: true }) ?? "", /somebody else/);
  equal(checkAdvance({ author: "bob", approvers: ["ann"] }), undefined);
  equal(checkAdvance({ author: "ann", approvers: [] }), undefined);
  equal(checkAdvance(undefined), undefined);
});

test("an approved request is not released once its environment requires more approvals", () => {
  match(checkApprovals({ approvers: ["bob"] }, 2) ?? "", /more approvals/);
  equal(checkApprovals({ approvers: ["bob"] }, 1), undefined);
});

test("nobody approves a policy's proposal twice", () => {
  currentUser.set({ name: "ann" });
  const waiting = { decision: 3, from: "10", to: "12", until: "" };
  match(checkProposal({ waiting: { ...waiting, approvers: ["ann"] } }) ?? "", /already approved/);
  equal(checkProposal({ waiting: { ...waiting, approvers: ["bob"] } }), undefined);
});

test("a decision is undone only while its value is in use or on its way", () => {
  const decision = { decision: 3, key: "pool", to: "12" };
  const rollout = { rollout: 1, decision: 3, from: "10", to: "12", trial: false };
  equal(checkRevert(decision, { key: "pool", value: "14" }), "The value is 14 by now.");
  equal(checkRevert(decision, { key: "pool", value: "12" }), undefined);
  equal(checkRevert(decision, { key: "pool", value: "10", rollout }), undefined);
  equal(checkRevert(decision, undefined), undefined);
});

test("a policy that is paused or pinned takes no approval, and only its own pause can be resumed", () => {
  equal(checkProposal({ off: "policy, by sam", pinned: "" }), "Paused by sam");
  equal(checkProposal({ off: "", pinned: "by sam" }), "Pinned by sam");
  equal(checkResume({ off: "policy, by sam" }), undefined);
  equal(checkResume({ off: "" }), undefined);
  equal(checkResume({ off: "prod, by sam" }), "All auto-tuning of prod is paused by sam");
});

test("the administrator of one application is not the administrator of its environment", () => {
  currentUser.set({ name: "ann", grants: [{ environment: "prod", application: "shop", file: "*", verbs: ["admin"] }] });
  equal(checkPermission({ environment: "prod", application: "shop" }, "admin"), undefined);
  match(checkPermission({ environment: "prod" }, "admin") ?? "", /“admin”/);
});
