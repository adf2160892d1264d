/** The prefixes of the HTTP API's routes. */
export const basePath = '/kapacitor/v1';
export const previewPath = '/kapacitor/v1preview';
