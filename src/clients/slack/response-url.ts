import { parseJson } from '../../base/shared/http-answer';
import { asRecord } from '../../base/shared/parse';
import { explanationIn } from './call';
import { toFault } from './errors';

/** The error that a response URL names, as JSON or as a bare code such as `invalid_blocks`. */
export function faultInResponse(text: string): Error | undefined {
  const body = /^[a-z]+(_[a-z]+)+$/.test(text) ? { error: text } : parseJson(text);
  const { error } = asRecord(body);
  return typeof error === 'string' ? toFault(error, 'once-only', undefined, explanationIn(body)) : undefined;
}
