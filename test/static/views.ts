import type { AllowedActionsView, ApprovalView, StepView } from '../../src/app/contract';

export const NOW = 1_000_000;

export const nothing: AllowedActionsView = {
  remind: [],
  reassign: [],
  addTo: [],
  askByAddress: false,
  cancel: false,
  restart: false,
  archive: false,
  unarchive: false,
  delete: false,
};

export const step = (name: string, more: Partial<StepView> = {}): StepView => ({
  name,
  together: false,
  state: 'open',
  asks: 'group Finance',
  quorum: 'One approval is enough',
  approved: 0,
  needed: 1,
  approvers: [],
  excluded: [],
  ...more,
});

export const approval = (id: string, more: Partial<ApprovalView> = {}): ApprovalView => ({
  id,
  definitionId: 'def-release',
  definitionName: 'Release',
  state: 'pending',
  turns: [],
  requester: 'ada',
  automatic: false,
  startedAt: NOW,
  archived: false,
  steps: [],
  may: nothing,
  ...more,
});
