import type { ProductApi } from '../../../src/base/ports';
import { type Recording, readRecordings } from '../../support/recordings';

/** The recorded answer to the `nth` request whose path ends like this. */
export function answerTo<Body = object>(name: string, path: string, nth = 0): Recording<Body> {
  const found = readRecordings<Body>(name).filter(({ request }) => request?.split('?')[0]?.endsWith(`/${path}`))[nth];
  if (found === undefined) throw new Error(`${name} has no answer to ${path}`);
  return found;
}

/** A product that answers from a recording, whatever the API's version. `bodies` replaces answers, by path. */
export function replaying(name: string, bodies: Readonly<Record<string, unknown>> = {}): ProductApi {
  const send: ProductApi['asApp'] = async (request) => {
    const path = request.path.slice(3).join('/');
    const { status, body } = path in bodies ? { status: 200, body: bodies[path] } : answerTo(name, path);
    return { status: status ?? 200, body };
  };
  return { asApp: send, asUser: send };
}
