/** The fields that exist only on a site with a service space. */
export const REQUEST_TYPE = 'customfield_10010';
export const TIME_TO_RESOLUTION = 'customfield_10110';
export const AFFECTED_HARDWARE = 'customfield_10111';

export type RequestType = { id: string; name: string; goalHours?: number };

/** `goalHours` is the time to resolution, counted around the clock. Without it, a request has no SLA cycle. */
export const REQUEST_TYPES = {
  help: { id: '1', name: 'Get IT help', goalHours: 8 },
  problem: { id: '2', name: 'Report a system problem', goalHours: 4 },
  hardware: { id: '3', name: 'Request new hardware', goalHours: 72 },
  question: { id: '4', name: 'Ask a question' },
  software: { id: '5', name: 'Request new software', goalHours: 72 },
} as const satisfies Record<string, RequestType>;

export const findRequestType = (id: unknown): RequestType | undefined =>
  Object.values(REQUEST_TYPES).find((each) => each.id === id);

/** The ID of the site's Assets workspace. */
export const ASSETS_WORKSPACE = 'b7e1c0de-4a55-4e75-9c1d-0a55e7500001';
