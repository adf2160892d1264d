/** The Go names of the types in scripts and lambdas. Many of Kapacitor 1.5.4's error messages include them. */
export const goTypes = {
  bool: 'bool',
  int: 'int64',
  float: 'float64',
  string: 'string',
  time: 'time.Time',
  duration: 'time.Duration',
  regex: '*regexp.Regexp',
  lambda: '*ast.LambdaNode',
  list: '[]interface {}',
  star: '*ast.StarNode',
  reference: '*ast.ReferenceNode',
  missing: '*ast.Missing',
  function: 'tick.unboundFunc',
  node: 'pipeline.Node',
  any: 'interface {}',
  nil: '<nil>',
} as const;
