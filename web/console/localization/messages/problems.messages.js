// @ts-check

import { catalogue } from "../catalogue.js";
import { en } from "./problems.en.js";
import { ko } from "./problems.ko.js";

export const messages = catalogue(en, ko);
