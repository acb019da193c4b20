export const pageTitles = { approvals: 'My work', load: 'Team load', pools: 'My pools', settings: 'My settings' };
