/** `what` names what is being loaded, as in "the page". */
export const sharedTexts = {
  loading: (what: string) => `Loading ${what}`,
  notLoaded: (what: string) => `Couldn’t load ${what}`,
  notRefreshed: (what: string) => `Couldn’t refresh ${what}`,
  checkConnection: 'Check your connection, then try again.',
  pausedUntil: (time: string) => `Baton is paused until ${time}`,
  tryAfterPause: (time: string) => `Baton is paused until ${time}. Try again then.`,
  pauseEnded: 'Baton was paused, and is running again.',
  tryAgain: 'Try again',
  refresh: 'Refresh',
  loadMore: 'Load more',
  cancel: 'Cancel',
  closeDialog: 'Close dialog',
  moreActions: (name: string) => `More actions for ${name}`,
  timeZone: 'Time zone',
  definition: { label: 'Approval definition', placeholder: 'Select an approval' },
  page: 'the page',
  unknownPage: {
    title: 'Baton was updated',
    remedy: 'Reload the page. If that doesn’t help, ask a Jira admin to update Baton.',
  },
};
