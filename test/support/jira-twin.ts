import type { Caller } from '../../sandbox/twin';
import type { ProductRequest, ProductResponse } from '../../src/base/ports';
import { createJira } from '../../src/clients/atlassian/jira/jira';
import { ADA, APP_FIELDS, app, openJira, person } from './atlassian-twins';

export type JiraCall = { as: 'app' | 'person'; request: ProductRequest; response: ProductResponse };

/** Connects the app's Jira client to the sandbox's Jira, and records its calls. */
export function jiraOverTwin(accountId: string = ADA) {
  const site = openJira(undefined, { appFields: APP_FIELDS });
  const calls: JiraCall[] = [];
  const sender = (as: JiraCall['as'], caller: Caller) => async (request: ProductRequest) => {
    const { method, path, query = [], body } = request;
    const search = new URLSearchParams(query.map(([name, value]): [string, string] => [name, value]));
    const url = `/${path.map(encodeURIComponent).join('/')}?${search}`;
    const answer = await site.ask(`${method} ${url}`, body, caller);
    const text = await answer.text();
    const response = { status: answer.status, body: text === '' ? undefined : JSON.parse(text) };
    calls.push({ as, request, response });
    return response;
  };
  const jira = createJira({ asApp: sender('app', app), asUser: sender('person', person(accountId)) });
  return { ...site, twin: site.jira, jira, calls };
}

/** Connects the app's Jira client to a stub that always returns the same response. */
export function jiraAnswering(response: ProductResponse) {
  const requests: ProductRequest[] = [];
  const send = async (request: ProductRequest) => {
    requests.push(request);
    return response;
  };
  return { requests, jira: createJira({ asApp: send, asUser: send }) };
}
