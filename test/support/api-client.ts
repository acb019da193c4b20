import { ENGINES } from '../../src/app/engines';
import type { ApprovalAnswer } from '../../src/approvals/web-api/answers';
import type { AssignmentAnswer } from '../../src/assignments/web-api/answers';
import { scopesOf } from '../../src/features/web-api/module';
import { assertDocumented } from './documented-api';
import { accepted, type Story } from './story';

export const API_SCOPES = scopesOf(ENGINES);

/** The fields of all API responses combined. Each response has only some of them. */
type Body = {
  approval: ApprovalAnswer;
  approvals: ApprovalAnswer[];
  assignment: AssignmentAnswer;
  assignments: AssignmentAnswer[];
  pools: { id: string; name: string; lead: string; members: string[] }[];
  definitions: { id: string; name: string }[];
  reminded?: number[];
  cursor?: string;
  incomplete?: true;
  repeated?: true;
  error?: { code: string; message: string; field?: string };
};
/** `outcome` is the HTTP status, followed by the error code if there is one. */
export type ApiResponse = Body & { outcome: string };

export type ApiClient = {
  url: string;
  secret: string;
  get(target: string): Promise<ApiResponse>;
  /** Posts with a new idempotency key, unless one is given. */
  post(target: string, body?: object, key?: string): Promise<ApiResponse>;
};

/** Creates a token as Ada, with all scopes by default, and returns a client that uses it. */
export async function openApi(story: Story, token: object = {}): Promise<ApiClient> {
  const { secret } = accepted(
    await story.admin('api/add-token', { name: 'CI', scopes: API_SCOPES, days: 30, ...token }),
  );
  return clientWith(story, { url: accepted(await story.admin('api/get')).url, secret });
}

/** A client that checks every response against docs/openapi.yaml. */
export function clientWith({ sandbox }: Story, { url, secret }: Pick<ApiClient, 'url' | 'secret'>): ApiClient {
  let requests = 0;
  async function send(method: string, target: string, sent?: object, key?: string): Promise<ApiResponse> {
    requests += 1;
    const headers = { Authorization: `Bearer ${secret}`, 'Idempotency-Key': key ?? `key-${requests}` };
    const response = await sandbox.webTrigger(url + target, { method, headers, body: JSON.stringify(sent) });
    const { status } = response;
    const body: Body = JSON.parse(await response.text());
    const isFromBaton = response.headers.has('correlation-id');
    if (isFromBaton) assertDocumented({ method, path: target.replace(/\?.*/, ''), sent, status, body });
    return { ...body, outcome: `${status} ${body.error?.code ?? ''}`.trim() };
  }
  return { url, secret, get: (target) => send('GET', target), post: (...request) => send('POST', ...request) };
}
