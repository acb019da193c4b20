import { handleWebRequest } from './web-answer';

export const slackInteractions = handleWebRequest((app, request) => app.slack.interactions(request));
export const slackCommands = handleWebRequest((app, request) => app.slack.commands(request));
export const slackEvents = handleWebRequest((app, request) => app.slack.events(request));
