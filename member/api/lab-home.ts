/** Where labs are kept. The lab writes there, and `kapacitor` looks there for a running lab when it reaches no member. */
export const labHomeVariable = 'KAPACITOR_LAB_HOME';
/** In the user's home folder. */
export const labHomeFolder = '.kapacitor-lab';
/** In a running lab's folder: the URLs of its members, one per line. */
export const memberUrlsFile = 'member-urls';
