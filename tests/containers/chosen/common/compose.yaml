services:
  base: {stop_signal: SIGINT, env_file: base.env}
