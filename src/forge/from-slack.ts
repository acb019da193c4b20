import { handleWebRequest } from './web-answer';

export const slackInteractions = handleWebRequest(
  (app, request) => app.slack.interactions(request).then(app.withAppNames),
  'slack-interactions',
);
export const slackCommands = handleWebRequest(
  (app, request) => app.slack.commands(request).then(app.withAppNames),
  'slack-commands',
);
export const slackEvents = handleWebRequest((app, request) => app.slack.events(request), 'slack-events');
