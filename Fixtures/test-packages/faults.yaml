extends: quickstart
faults: [{name: precise-dates}]
