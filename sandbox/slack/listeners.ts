/** What the app has sent to Slack: a call of the web API or a response URL, or its answer to a request from Slack. */
export type ReceivedFromApp = { readonly via: string; readonly body: string };

export type Listeners = ReturnType<typeof createListeners>;

/** Lets a test read all that Slack receives, including what it refuses or never shows. */
export function createListeners() {
  const listeners: ((received: ReceivedFromApp) => void)[] = [];
  return {
    add(listener: (received: ReceivedFromApp) => void): void {
      listeners.push(listener);
    },

    /** Leaves `message` unread. */
    async tell(via: string, message: Request | Response): Promise<void> {
      if (listeners.length === 0) return;
      const text = await message.clone().text();
      const isForm = message.headers.get('content-type')?.startsWith('application/x-www-form-urlencoded');
      const body = isForm ? [...new URLSearchParams(text)].map((entry) => entry.join('=')).join('\n') : text;
      for (const listener of listeners) listener({ via, body });
    },
  };
}
